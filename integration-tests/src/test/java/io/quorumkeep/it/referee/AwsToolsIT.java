// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.referee;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumkeep.dev.cluster.ThirdPartyClients;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the tools that manage and use AWS KMS keys, with their defaults. */
@RealClients
@Tag("extra")
class AwsToolsIT {
  private final DocCodeBlocks page = new DocCodeBlocks("guides/aws-kms.md");

  /** Lines that leave the user with a credential for everything in a region. */
  private static String logIn(String region) {
    return "region="
        + region
        + "\n"
        + """
        who=spiffe://quorumkeep.local/$region
        quorumkeep grant create $region --principal $who --resource "$region/*" --role key-administrator > /dev/null
        quorumkeep grant create $region-use --principal $who --resource "$region/*" \\
          --permission encrypt,decrypt,sign,verify,import-material > /dev/null
        quorumkeep grant create $region-list --principal $who --resource '*' --permission list-grants > /dev/null
        eval "$(quorumkeep credential create $region --principal $who)"
        source ~/.config/quorumkeep/client.env
        export AWS_ENDPOINT_URL=$QUORUMKEEP_URL AWS_CA_BUNDLE=$QUORUMKEEP_CA AWS_REGION=$region AWS_DEFAULT_REGION=$region
        """;
  }

  @Test
  void givenTheTerraformProvider_whenItCreatesPlansAndDestroys_thenNothingIsLeftToChange(
      ThirdPartyClients user) {
    user.write(
        "main.tf",
        page.code("hcl", "Terraform, Ansible and cosign")
            + """
            terraform {
              required_providers {
                aws = { source = "registry.terraform.io/hashicorp/aws" }
              }
            }
            data "aws_caller_identity" "me" {}
            data "aws_iam_policy_document" "root" {
              statement {
                sid       = "Root"
                actions   = ["kms:*"]
                resources = ["*"]
                principals {
                  type        = "AWS"
                  identifiers = ["arn:aws:iam::${data.aws_caller_identity.me.account_id}:root"]
                }
              }
            }
            resource "aws_kms_key" "with_policy" {
              policy = data.aws_iam_policy_document.root.json
            }
            """);
    user.set("CHECKPOINT_DISABLE", 1);
    user.sh(
        logIn("eu-west-1")
            + """
            export -p | grep ' AWS_' > aws.env
            tofu init -plugin-dir "$TOFU_PROVIDERS"
            """);

    assertThat(user.sh("source aws.env; tofu apply -auto-approve -no-color")).contains("3 added");
    assertThat(user.sh("source aws.env; tofu plan -no-color")).contains("No changes.");
    assertThat(user.sh("source aws.env; tofu destroy -auto-approve -no-color"))
        .contains("3 destroyed");
  }

  @Test
  void givenAnsible_whenAPlaybookRunsTwice_thenTheSecondRunChangesNothing(ThirdPartyClients user) {
    user.write(
        "play.yaml",
        """
        - hosts: localhost
          gather_facts: false
          tasks:
            - amazon.aws.kms_key: {alias: plain}
            - amazon.aws.kms_key:
                {alias: orders, description: Orders, enable_key_rotation: true, tags: {Name: orders}}
            - amazon.aws.kms_key_info: {alias: orders}
              register: found
            - assert:
                that:
                  - found.kms_keys[0].tags.Name == "orders"
                  - found.kms_keys[0].enable_key_rotation
                  - found.kms_keys[0].key_policies[0].Id == "key-default-1"
                  - found.kms_keys[0].grants == []
            - amazon.aws.kms_key_info:
              register: found
            - assert: {that: found.kms_keys | length == 2}
        """);

    String output =
        user.sh(logIn("eu-west-2") + "ansible-playbook play.yaml; ansible-playbook play.yaml");

    assertThat(output).containsSubsequence("ok=6", "changed=2", "ok=6", "changed=0");
  }

  @Test
  void givenCosignAndAnRsaKey_whenItSigns_thenCosignAndOpenSslVerifyThat(ThirdPartyClients user) {
    String output =
        user.sh(
            logIn("eu-west-3")
                + """
                key=awskms:///$(aws kms create-key --key-spec RSA_3072 --key-usage SIGN_VERIFY \\
                  --query KeyMetadata.Arn --output text)
                echo release > file
                cosign sign-blob --key "$key" --use-signing-config=false --tlog-upload=false --bundle bundle file > /dev/null
                cosign verify-blob --key "$key" --insecure-ignore-tlog --bundle bundle file 2>&1 | tail -1
                cosign public-key --key "$key" > public.pem
                jq -r .messageSignature.signature bundle | base64 -d > signature
                openssl dgst -sha256 -verify public.pem -signature signature file
                """);

    assertThat(output.lines()).containsExactly("Verified OK", "Verified OK");
  }
}
