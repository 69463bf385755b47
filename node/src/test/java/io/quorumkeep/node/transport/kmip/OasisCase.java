// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.transport.kmip;

import io.quorumkeep.node.transport.kmip.wire.Ttlv;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/**
 * A test case of the OASIS profiles: requests and responses in XML.
 *
 * <p>A response must have the same items, in the same order, with the same types and values. Only
 * what the profiles call variable may differ, and {@link #expected} lists that.
 */
final class OasisCase {
  private final List<Field> messages;

  OasisCase(String xml) {
    try {
      DocumentBuilderFactory factory = DocumentBuilderFactory.newInstance();
      factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
      Element root =
          factory
              .newDocumentBuilder()
              .parse(new InputSource(new StringReader(xml)))
              .getDocumentElement();
      this.messages = fieldOf(root).fields();
    } catch (IOException | ParserConfigurationException | SAXException e) {
      throw new IllegalArgumentException("not a test case", e);
    }
  }

  private static Field fieldOf(Element element) {
    String type = element.getAttribute("type");
    if (!type.isEmpty() && !type.equals("Structure")) {
      String constant = type.replaceAll("(?<=.)([A-Z])", "_$1").toUpperCase(Locale.ROOT);
      return Field.of(
          element.getTagName(), Ttlv.Type.valueOf(constant), element.getAttribute("value"));
    }
    List<Field> fields = new ArrayList<>();
    for (Node child = element.getFirstChild(); child != null; child = child.getNextSibling()) {
      if (child instanceof Element item) {
        fields.add(fieldOf(item));
      }
    }
    return Field.structure(element.getTagName(), fields);
  }

  /**
   * Plays the case, and returns the first difference; null if there is none.
   *
   * @param registered the byte strings that this client has sent, in this case and earlier ones
   */
  @Nullable String play(KmipTestClient client, Set<String> registered) {
    Map<String, Ttlv> variables = new HashMap<>();
    for (int i = 0; i < messages.size(); i += 2) {
      Field request = messages.get(i);
      all(request).map(Field::value).forEach(registered::add);
      boolean namesAttributes =
          all(request)
              .filter(item -> item.valueOf("Operation").equals("GetAttributes"))
              .flatMap(OasisCase::all)
              .anyMatch(field -> field.tag().matches("AttributeName|AttributeReference"));
      Ttlv response = client.send(request.encode(variables));
      Field expected = expected(messages.get(i + 1), "", "", namesAttributes, registered);
      String difference = expected.differenceFrom(response, variables);
      if (difference != null) {
        return "step " + i / 2 + ": " + difference + " " + KmipTestClient.messagesIn(response);
      }
    }
    return null;
  }

  private static Stream<Field> all(Field field) {
    return Stream.concat(Stream.of(field), field.fields().stream().flatMap(OasisCase::all));
  }

  private static Field expected(
      Field field, String meaning, String operation, boolean namesAttributes, Set<String> sent) {
    String tag = field.tag();
    // What only describes the server.
    if (tag.equals("ResultMessage")
        || meaning.replace(" ", "").equals("RandomNumberGenerator")
        || (operation.equals("Query") && tag.matches("VendorIdentification|ServerInformation"))) {
      return Field.any(tag);
    }
    // What the server generates: it must have the same length, and be the same each time.
    if (tag.matches("KeyMaterial|Data|DigestValue")
        && field.type() == Ttlv.Type.BYTE_STRING
        && !sent.contains(field.value())) {
      String variable = "$" + field.value() + "/" + field.value().length() / 2;
      return Field.of(tag, Ttlv.Type.BYTE_STRING, variable);
    }
    if (field.type() != Ttlv.Type.STRUCTURE) {
      return field;
    }
    String within = tag.equals("BatchItem") ? field.valueOf("Operation") : operation;
    Field structure =
        Field.structure(
            tag,
            field.fields().stream()
                .filter(each -> !each.tag().equals("ServerCorrelationValue"))
                .map(each -> expected(each, field.meaningOf(each), within, namesAttributes, sent))
                .toList());
    // A server may have more operations, object types and attributes.
    boolean isList =
        within.matches("Query|GetAttributeList")
            || (within.equals("GetAttributes") && !namesAttributes);
    return isList && tag.matches("ResponsePayload|Attributes") ? structure.asSubset() : structure;
  }
}
