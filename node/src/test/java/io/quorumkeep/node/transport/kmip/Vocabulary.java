// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import io.quorumkeep.node.transport.kmip.wire.Tag;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The names of KMIP's XML encoding, for the tags and constants that tests use. */
final class Vocabulary {
  /** Those that the server never reads. */
  private static final String MORE_TAGS =
      """
      BatchOrderOption=10 Authentication=0C Credential=23 CredentialType=24 CredentialValue=25
      Username=99 Password=A1 ClientCorrelationValue=105 ServerCorrelationValue=106
      AlternativeNameValue=C0 AlternativeNameType=C1 KeyWrappingSpecification=47
      P=5E Q=71 G=37 X=9F Y=A0 Modulus=52 PublicExponent=6C PrivateExponent=63
      PrimeExponentP=60 PrimeExponentQ=61 CRTCoefficient=27
      """;

  /** Each tag is followed by its constants. Masks are among them. */
  private static final String CONSTANTS =
      """
      Operation Create=1 CreateKeyPair=2 Register=3 ReKey=4 DeriveKey=5 Locate=8 Check=9 Get=A
        GetAttributes=B GetAttributeList=C AddAttribute=D ModifyAttribute=E DeleteAttribute=F
        Activate=12 Revoke=13 Destroy=14 Query=18 DiscoverVersions=1E Encrypt=1F Decrypt=20 Sign=21
        SignatureVerify=22 MAC=23 MACVerify=24 RNGRetrieve=25 Log=2C SetAttribute=31 Interop=34
      ResultStatus Success=0 OperationFailed=1 OperationUndone=3
      ResultReason ItemNotFound=1 ResponseTooLarge=2 AuthenticationNotSuccessful=3 InvalidMessage=4
        OperationNotSupported=5 MissingData=6 InvalidField=7 FeatureNotSupported=8
        CryptographicFailure=A PermissionDenied=C KeyFormatTypeNotSupported=10 Sensitive=16
        NotExtractable=17 UnsupportedAttribute=1F AttributeNotFound=21 AttributeReadOnly=22
        AttributeSingleValued=23 IncompatibleCryptographicUsageMask=29 NonUniqueNameAttribute=35
        ObjectDestroyed=36 ObjectNotFound=37 ServerLimitExceeded=3A
        UnsupportedCryptographicParameters=3E UnsupportedProtocolVersion=3F
        WrongKeyLifecycleState=43 GeneralFailure=100
      ObjectType Certificate=1 SymmetricKey=2 PublicKey=3 PrivateKey=4 Template=6 SecretData=7
        OpaqueObject=8
      State PreActive=1 Active=2 Deactivated=3 Compromised=4 Destroyed=5 DestroyedCompromised=6
      KeyFormatType Raw=1 Opaque=2 PKCS_1=3 PKCS_8=4 X_509=5 TransparentSymmetricKey=7
        TransparentDSAPrivateKey=8 TransparentDSAPublicKey=9 TransparentRSAPrivateKey=A
        TransparentRSAPublicKey=B
      CryptographicAlgorithm DES3=2 AES=3 RSA=4 DSA=5 ECDSA=6 HMAC_SHA256=9 EC=1A
      CryptographicUsageMask Sign=1 Verify=2 Encrypt=4 Decrypt=8 WrapKey=10 Export=40
        MACGenerate=80 MACVerify=100
      ProtectionStorageMask Software=1
      BatchErrorContinuationOption Continue=1 Stop=2 Undo=3
      QueryFunction QueryOperations=1 QueryObjects=2 QueryServerInformation=3
        QueryApplicationNamespaces=4
      RevocationReasonCode Unspecified=1 KeyCompromise=2 Superseded=5 CessationOfOperation=6
      LinkType PublicKeyLink=102 PrivateKeyLink=103 ReplacementObjectLink=106
        ReplacedObjectLink=107
      BlockCipherMode CBC=1 GCM=9
      PaddingMethod OAEP=2 PKCS5=3 PKCS1V1_5=8 PSS=A
      HashingAlgorithm SHA_1=4 SHA_256=6
      MaskGeneratorHashingAlgorithm SHA_256=6
      RecommendedCurve P_256=7
      ValidityIndicator Valid=1 Invalid=2
      NameType UninterpretedTextString=1
      AlternativeNameType UninterpretedTextString=1
      SecretDataType Password=1 Seed=2
      CertificateType X_509=1
      CredentialType UsernameAndPassword=1
      InteropFunction Begin=1 End=2
      """;

  private static final int STANDARD = 0x420000;
  private static final Map<String, Integer> TAGS = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private static final Map<String, Integer> VALUES = new TreeMap<>();

  static {
    for (Tag tag : Tag.values()) {
      TAGS.put(tag.label().replace(" ", ""), tag.number());
    }
    for (String word : MORE_TAGS.strip().split("\\s+", -1)) {
      TAGS.put(word.substring(0, word.indexOf('=')), STANDARD + numberIn(word));
    }
    String tag = "";
    for (String word : CONSTANTS.strip().split("\\s+", -1)) {
      if (word.contains("=")) {
        VALUES.put(tag + " " + word.substring(0, word.indexOf('=')), numberIn(word));
      } else {
        tag = word;
      }
    }
  }

  private Vocabulary() {}

  private static int numberIn(String word) {
    return Integer.parseInt(word.substring(word.indexOf('=') + 1), 16);
  }

  static int tag(String name) {
    return Objects.requireNonNull(TAGS.get(name), () -> "unknown tag " + name);
  }

  /** The number of a constant, or of the bits of a mask, that a tag or an attribute has. */
  static int constant(String tag, String names) {
    if (names.startsWith("0x")) {
      return Integer.parseUnsignedInt(names.substring(2), 16);
    }
    if (tag.equals("AttributeReference")) {
      return tag(names);
    }
    return Stream.of(names.split("[ |]", -1))
        .map(name -> tag.replace(" ", "") + " " + name)
        .mapToInt(name -> Objects.requireNonNull(VALUES.get(name), () -> "unknown " + name))
        .sum();
  }
}
