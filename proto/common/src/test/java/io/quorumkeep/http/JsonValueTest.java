// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.http;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The JSON that all protocol adapters read and write. */
class JsonValueTest {
  @Test
  void givenAllKindsOfValues_whenWrittenAndRead_thenTheyAreTheSame() {
    String text = "a\"\\/\n\0 {[: é€😀".repeat(100);
    ByteString bytes = ByteString.copyFromUtf8(text);

    JsonValue read =
        JsonValue.parse(
            JsonOutput.object(out ->
                out.text(text.substring(0, 12), text)
                    .utf8("secret", text.getBytes(UTF_8))
                    .number("number", Long.MIN_VALUE)
                    .nothing("nothing")
                    .texts("map", Map.of("a", ":"))
                    .texts("texts", List.of("[", ""))
                    .list("list", List.of(true, false), (item, on) -> item.flag("on", on))
                    .object("inner", inner -> inner.base64("bytes", bytes))));

    assertThat(read.get(text.substring(0, 12)).text()).isEqualTo(text);
    assertThat(read.get("secret").utf8()).isEqualTo(text.getBytes(UTF_8));
    assertThat(read.get("number").number(0)).isEqualTo(Long.MIN_VALUE);
    assertThat(read.get("nothing").get("deeper").text("usual")).isEqualTo("usual");
    assertThat(read.get("map").get("a").text()).isEqualTo(":");
    assertThat(read.get("texts").list()).map(JsonValue::text).containsExactly("[", "");
    assertThat(read.get("list").list())
        .map(item -> item.get("on").flag(true))
        .containsExactly(true, false);
    assertThat(read.get("inner").get("bytes").base64()).isEqualTo(bytes);
  }

  @Test
  void givenEscapes_whenRead_thenTheyAreCharacters() {
    assertThat(field("\"\\u0041\\u00e9\\u20AC\\ud83d\\ude00\\b\\f\\r\\t\\/\"").text())
        .isEqualTo("Aé€😀\b\f\r\t/");
  }

  @ParameterizedTest
  @ValueSource(strings = {"+/8=", "+/8", "-_8=", "-_8", "\\u002b\\/8\\u003d"})
  void givenAnyFormOfBase64_whenRead_thenItIsTheSameBytes(String form) {
    assertThat(field("\"" + form + "\"").base64()).isEqualTo(ByteString.fromHex("fbff"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"\"h\"", "\"=\"", "\"hush=\"", "\"hu=h\"", "\"hu h\"", "\"\\ud83d\"", "7", "[]"})
  void givenNoBase64_whenRead_thenTheFieldIsNamed(String value) {
    assertThatThrownBy(() -> field("{\"b\":[1," + value + "]}").get("b").list().get(1).base64())
        .isInstanceOf(HttpRefusal.class)
        .hasMessageMatching("\"a.b\\[1]\" must be (base64.*|a string)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.5", "1e99", "1e999999999", "\"\"", "true", "9223372036854775808"})
  void givenNoWholeNumber_whenRead_thenItIsRefused(String value) {
    assertThatThrownBy(() -> field(value).number(0)).hasMessageContaining("whole number");
  }

  @Test
  void givenABodyThatIsNotOneSmallObject_whenParsed_thenItIsRefused() {
    assertThatThrownBy(() -> field("1,\"a\":2")).hasMessage("\"a\" may be given only once");
    assertThatThrownBy(() -> field("[" + "0,".repeat(200_000) + "0]"))
        .hasMessageContaining("at most 200000");
    for (byte[] body :
        List.of(
            "{}".getBytes(UTF_16BE),
            "{\"a\":\"hush\\".getBytes(UTF_8),
            "{\"a\":[".getBytes(UTF_8),
            new byte[] {'{', '"', 'a', '"', ':', '"', (byte) 0xc0, (byte) 0x80, '"', '}'})) {
      assertThatThrownBy(() -> JsonValue.parse(body))
          .hasMessage("the body must be one JSON object in UTF-8")
          .hasNoCause();
    }
  }

  @Test
  void givenAParsedBody_whenItIsOverwritten_thenNoCopyOfItsTextsIsLeft() {
    byte[] body = "{\"a\":\"hush\"}".getBytes(UTF_8);
    JsonValue parsed = JsonValue.parse(body);

    Arrays.fill(body, (byte) 0);

    assertThat(parsed.get("a").utf8()).containsOnly(0);
  }

  private static JsonValue field(String value) {
    return JsonValue.parse(("{ \"a\" : " + value + "}").getBytes(UTF_8)).get("a");
  }
}
