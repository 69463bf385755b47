// SPDX-License-Identifier: Apache-2.0

// Command kmip-go-clients uses ovh/kmip-go or OpenBao's seal library in rounds, for KmipIT.
// It prints a line after each round, and ends when the file "stop" exists.
//
//	kmip-go-clients kmip-go SETTING=VALUE ...
//	kmip-go-clients seal SETTING=VALUE ...
//
// The settings are those of OpenBao's seal "kmip" block.
package main

import (
	"bytes"
	"context"
	"fmt"
	"log"
	"os"
	"strings"
	"time"

	wrapping "github.com/openbao/go-kms-wrapping/v2"
	seal "github.com/openbao/go-kms-wrapping/wrappers/kmip/v2"
	"github.com/ovh/kmip-go"
	"github.com/ovh/kmip-go/kmipclient"
)

const maxRounds = 5000

func main() {
	settings := map[string]string{}
	for _, argument := range os.Args[2:] {
		name, value, _ := strings.Cut(argument, "=")
		settings[name] = value
	}
	start := useKmipGo
	if os.Args[1] == "seal" {
		start = useSeal
	}
	round := start(settings)
	for number := range maxRounds {
		if _, err := os.Stat("stop"); err == nil {
			return
		}
		round(number)
		fmt.Println("round", number)
		time.Sleep(100 * time.Millisecond)
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Panic(err)
	}
	return value
}

func check(holds bool, what string) {
	if !holds {
		log.Panic("not true: ", what)
	}
}

func useKmipGo(settings map[string]string) func(int) {
	client := must(kmipclient.Dial(settings["endpoint"],
		kmipclient.WithRootCAFile(settings["ca_cert"]),
		kmipclient.WithClientCertFiles(settings["client_cert"], settings["client_key"])))
	check(client.Version() == kmip.V1_4, "version 1.4 is negotiated")
	data := []byte("tangerine")
	gcm := kmip.CryptographicParameters{BlockCipherMode: kmip.BlockCipherModeGCM}

	return func(number int) {
		name := fmt.Sprint("key-", number)
		mask := kmip.CryptographicUsageEncrypt | kmip.CryptographicUsageDecrypt
		first := client.Create().AES(256, mask).WithName(name).MustExec().UniqueIdentifier
		client.Activate(first).MustExec()
		sealed := client.Encrypt(first).WithCryptographicParameters(gcm).Data(data).MustExec()
		second := client.Rekey(first).MustExec().UniqueIdentifier
		found := client.Locate().WithName(name).MustExec().UniqueIdentifier
		check(len(found) == 1 && found[0] == second, "the name has moved")
		check(len(must(client.Get(second).MustExec().SymmetricKey())) == 32, "a key has 32 bytes")
		opened := client.Decrypt(first).WithCryptographicParameters(gcm).
			WithIvCounterNonce(sealed.IVCounterNonce).WithAuthTag(sealed.AuthenticatedEncryptionTag).
			Data(sealed.Data).MustExec()
		check(bytes.Equal(opened.Data, data), "the first version still decrypts")
		client.Revoke(first).MustExec()
		client.Destroy(first).MustExec()
		_, err := client.Get(first).Exec()
		check(err != nil, "a destroyed key is refused")

		pair := client.CreateKeyPair().
			ECDSA(kmip.RecommendedCurveP_256, kmip.CryptographicUsageSign, kmip.CryptographicUsageVerify).
			MustExec()
		must(client.Get(pair.PublicKeyUniqueIdentifier).MustExec().PublicKey())
		must(client.Get(pair.PrivateKeyUniqueIdentifier).MustExec().PrivateKey())
	}
}

// Each round unseals as a new process would, with what the first one sealed.
func useSeal(settings map[string]string) func(int) {
	ctx := context.Background()
	open := func() *seal.Wrapper {
		wrapper := seal.NewWrapper()
		must(wrapper.SetConfig(ctx, wrapping.WithConfigMap(settings)))
		return wrapper
	}
	root := bytes.Repeat([]byte("root"), 8)
	stored := must(open().Encrypt(ctx, root))

	return func(int) {
		wrapper := open()
		check(bytes.Equal(must(wrapper.Decrypt(ctx, stored)), root), "the root key is unsealed")
		again := must(wrapper.Encrypt(ctx, root))
		check(bytes.Equal(must(wrapper.Decrypt(ctx, again)), root), "a new seal opens")
	}
}
