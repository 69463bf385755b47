# SPDX-License-Identifier: Apache-2.0
terraform {
  required_providers {
    vault = { source = "registry.terraform.io/hashicorp/vault" }
  }
}

variable "mount" {}
variable "days" { default = 30 }

resource "vault_mount" "transit" {
  path                      = var.mount
  type                      = "transit"
  description               = "Rotated every ${var.days} days"
  default_lease_ttl_seconds = 3600
  max_lease_ttl_seconds     = 86400
}

resource "vault_transit_secret_backend_key" "card" {
  backend            = vault_mount.transit.path
  name               = "Card"
  deletion_allowed   = true
  auto_rotate_period = var.days * 86400
}

resource "vault_transit_secret_backend_key" "other" {
  for_each         = toset(["rsa-3072", "ecdsa-p256", "ed25519", "chacha20-poly1305"])
  backend          = vault_mount.transit.path
  name             = each.key
  type             = each.key
  exportable       = true
  deletion_allowed = true
}

resource "vault_transit_secret_backend_key" "rows" {
  backend               = vault_mount.transit.path
  name                  = "rows"
  derived               = true
  convergent_encryption = true
  deletion_allowed      = true
}

data "vault_transit_encrypt" "card" {
  backend   = vault_mount.transit.path
  key       = vault_transit_secret_backend_key.card.name
  plaintext = "4111"
}
