// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.node.architecture;

import static io.quorumkeep.node.architecture.ProjectFiles.FILES;
import static io.quorumkeep.node.architecture.ProjectFiles.ROOT;
import static io.quorumkeep.node.architecture.ProjectFiles.lines;
import static io.quorumkeep.node.architecture.ProjectFiles.name;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links between pages, and references to pages in messages, alerts and comments, must resolve. */
class DocumentationLinksTest {
  private static final Path DOCS = ROOT.resolve("docs");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
  private static final Pattern CODE_SPAN = Pattern.compile("`[^`]*`");
  private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.+)$");
  private static final Pattern RELATIVE_LINK =
      Pattern.compile("\\]\\((?![a-z]+:)([^)#\\s]*)#?([^)\\s]*)[^)]*\\)");
  private static final Pattern MENTION = Pattern.compile("docs/([\\w/-]+\\.md)#?([\\w-]*)");
  private static final Pattern LITERAL_CONCATENATION = Pattern.compile("\"\\s*\\+\\s*\"");

  /** Released files are frozen. Hidden top-level directories hold local data, such as a cluster. */
  private static final Pattern EXCLUDED =
      Pattern.compile("(^|/)(released|node_modules)/|^\\.(?!github/|mvn/)[^/]+/");

  private record Link(Path source, Path target, String anchor) {
    boolean isBroken() {
      return !Files.exists(target) || (!anchor.isEmpty() && !anchors(target).contains(anchor));
    }
  }

  @Test
  void givenPages_whenRelativeLinksAreFollowed_thenFilesAndAnchorsExist() {
    List<Link> links = pages().stream().flatMap(page -> links(page).stream()).toList();

    assertThat(links).isNotEmpty().filteredOn(Link::isBroken).isEmpty();
  }

  @Test
  void givenSources_whenTheyMentionAPage_thenPageAndAnchorExist() throws IOException {
    List<Link> mentions = new ArrayList<>();
    for (Path file : sources()) {
      mentions.addAll(mentions(file));
    }

    assertThat(mentions).isNotEmpty().filteredOn(Link::isBroken).isEmpty();
  }

  @Test
  void givenIndex_whenRead_thenItListsEveryPage() {
    Path index = DOCS.resolve("README.md");

    assertThat(pages())
        .filteredOn(page -> page.startsWith(DOCS) && !page.equals(index))
        .isNotEmpty()
        .isSubsetOf(links(index).stream().map(Link::target).toList());
  }

  @Test
  void givenPageWithBrokenLinks_whenChecked_thenOnlyThoseAreReported(@TempDir Path directory)
      throws IOException {
    Path page = directory.resolve("page.md");
    Files.writeString(
        page,
        """
        # HSM (`PKCS#11`)
        ## Limits
        ## Limits
        ```sh
        # comment
        [code](ignored.md)
        ```
        [a](#hsm-pkcs11) [b](page.md#limits-1) [c](https://example.org) `[d](ignored.md)`
        [e](#comment) [`f`](missing.md "title") [wrapped
        text](page.md#limits-2)
        """);

    assertThat(links(page))
        .filteredOn(Link::isBroken)
        .containsExactly(
            new Link(page, page, "comment"),
            new Link(page, directory.resolve("missing.md"), ""),
            new Link(page, page, "limits-2"));
  }

  private static List<Path> sources() {
    return FILES.stream()
        .filter(file -> Files.isRegularFile(file) && !EXCLUDED.matcher(name(file)).find())
        .toList();
  }

  private static List<Path> pages() {
    return sources().stream().filter(file -> name(file).endsWith(".md")).toList();
  }

  private static List<Link> links(Path page) {
    List<Link> links = new ArrayList<>();
    Matcher link = RELATIVE_LINK.matcher(CODE_SPAN.matcher(prose(page)).replaceAll(""));
    while (link.find()) {
      Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
      links.add(new Link(page, target.normalize(), link.group(2)));
    }
    return links;
  }

  private static List<Link> mentions(Path file) throws IOException {
    // Unlike Files.readString, this tolerates binary files.
    String text = new String(Files.readAllBytes(file), UTF_8);
    return MENTION
        .matcher(LITERAL_CONCATENATION.matcher(text).replaceAll(""))
        .results()
        .map(mention -> new Link(file, DOCS.resolve(mention.group(1)), mention.group(2)))
        .toList();
  }

  /** The anchors that GitHub generates. Repeated headings get a numeric suffix. */
  private static Set<String> anchors(Path page) {
    Set<String> anchors = new HashSet<>();
    Matcher heading = HEADING.matcher(prose(page));
    while (heading.find()) {
      String title = heading.group(1).strip().toLowerCase(Locale.ROOT);
      String slug = title.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
      String anchor = slug;
      for (int suffix = 1; !anchors.add(anchor); suffix++) {
        anchor = slug + "-" + suffix;
      }
    }
    return anchors;
  }

  private static String prose(Path page) {
    return CODE_BLOCK.matcher(String.join("\n", lines(page))).replaceAll("");
  }
}
