// SPDX-License-Identifier: Apache-2.0
package io.quorumkeep.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.security.auth.module.UnixSystem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.openqa.selenium.By;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;

/** Chromium as a person uses it: things are found by the words on them. */
public final class Browser implements AutoCloseable {
  static final int WIDE = 1440;
  static final int NARROW = 390;

  /** While a dialog is open, nothing behind it can be reached. */
  private static final String REACHABLE = "(//dialog | //body[not(//dialog)])";

  private final ChromeDriver driver;

  /** Starts it with a profile in {@code home}, where it also saves files. */
  public Browser(Path home) {
    ChromeOptions options =
        new ChromeOptions()
            .setBinary(program("chromium"))
            .addArguments(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--disable-dev-shm-usage",
                "--hide-scrollbars",
                "--no-first-run",
                "--no-proxy-server",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                "--user-data-dir=" + home.resolve("profile"))
            .setExperimentalOption("prefs", Map.of("download.default_directory", home.toString()));
    if (new UnixSystem().getUid() == 0) {
      options.addArguments("--no-sandbox"); // Chromium does not start as root without it.
    }
    options.setCapability("goog:loggingPrefs", Map.of("browser", "SEVERE"));
    driver =
        new ChromeDriver(
            new ChromeDriverService.Builder()
                .usingDriverExecutable(program("chromedriver"))
                .build(),
            options);
    look(WIDE, "light");
  }

  private static File program(String name) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
        .map(directory -> new File(directory, name))
        .filter(File::canExecute)
        .findFirst()
        .orElseThrow(
            () -> new IllegalStateException(name + " is missing: deploy/bin/verify installs it"));
  }

  static ConditionFactory soon() {
    return Awaitility.await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(50))
        .ignoreExceptionsInstanceOf(WebDriverException.class)
        .atMost(Duration.ofMinutes(2));
  }

  public void open(String address) {
    driver.get("about:blank");
    driver.get(address);
    find("//h1");
  }

  /** Goes to a place of the console that is open, as a link does. */
  void go(String place) {
    script("location.hash = arguments[0]", "#/" + place);
    settle();
  }

  /** For a server of the test with a private CA. */
  public void acceptAnyCertificate() {
    driver.executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
  }

  /** Prepares for the next test, and loads the console again only if it must. */
  void reset(String console) {
    look(WIDE, "light");
    if (!address().startsWith(console.split("#", -1)[0]) || !dialog().isEmpty()) {
      open(console);
    }
    go("access/check");
  }

  /** Leaves the page, and forgets its errors, because its server has stopped. */
  void clear() {
    driver.get("about:blank");
    look(WIDE, "light");
    var unused = errors();
  }

  void saveTo(Path directory) {
    driver.executeCdpCommand(
        "Browser.setDownloadBehavior",
        Map.of("behavior", "allow", "downloadPath", directory.toString()));
  }

  String address() {
    return String.valueOf(driver.getCurrentUrl());
  }

  /** Sets the width of the window, and the colors that the system asks for. */
  void look(int width, String colours) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", 900, "deviceScaleFactor", 1, "mobile", false));
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", colours))));
  }

  /** Waits until the page has been drawn, and no part of it is still reading. */
  void settle() {
    String drawn =
        "const done = arguments[0]; requestAnimationFrame(() => setTimeout(() =>"
            + " done(!document.querySelector('[aria-busy=true]'))))";
    soon().until(() -> Boolean.TRUE.equals(driver.executeAsyncScript(drawn)));
  }

  /** Waits for an element that can be seen. One call of the browser does both, to save time. */
  public WebElement find(String path) {
    String visible =
        "const found = document.evaluate(arguments[0], document).iterateNext();"
            + " return found?.checkVisibility() ? found : null";
    return (WebElement)
        soon().alias(path).until(() -> driver.executeScript(visible, path), Objects::nonNull);
  }

  /** The first button or link with these words. */
  WebElement control(String words) {
    return find(REACHABLE + "//*[self::button or self::a][normalize-space() = '" + words + "']");
  }

  public void press(String words) {
    control(words).click();
    settle();
  }

  /** Presses a button in the row that has a text. */
  void press(String row, String words) {
    find("//tr[.//*[. = '" + row + "']]//button[. = '" + words + "']").click();
    settle();
  }

  /** Fills the field with this label. Dates are picked, because locales type them differently. */
  public void fill(String label, String text) {
    WebElement field = find(REACHABLE + "//label[. = '" + label + "']/following-sibling::*[1]");
    if (field.getTagName().equals("select")) {
      field.findElement(By.xpath("option[. = '" + text + "']")).click();
    } else {
      script(
          "arguments[0].value = arguments[1]; arguments[0].dispatchEvent(new Event('input'))",
          field,
          text);
    }
  }

  /** Clicks a checkbox, or opens a collapsed part. */
  void toggle(String words) {
    find(REACHABLE + "//*[self::label or self::summary][. = '" + words + "']").click();
  }

  /** Sends the open dialog, after typing the name that it asks for, if any. */
  void send(String verb, String name) {
    if (!name.isEmpty()) {
      assertThat(control(verb).isEnabled()).as("before the name is typed").isFalse();
      fill("Type " + name + " to confirm", name);
    }
    control(verb).click();
    soon().untilAsserted(() -> assertThat(dialog()).isEmpty());
    settle();
  }

  /** Nothing scrolls sideways at either width, and a dialog's buttons are in view. */
  void assertFits(String name) throws IOException {
    String misfits =
        "return [...document.querySelectorAll('html, .table, dialog .stack, dialog footer')]"
            + ".filter(each => each.scrollWidth > each.clientWidth"
            + " || (each.matches('footer') && each.getBoundingClientRect().bottom > innerHeight))"
            + ".map(each => each.innerText.slice(0, 80)).join()";
    for (int width : List.of(NARROW, WIDE)) {
      for (String colours : List.of("dark", "light")) {
        look(width, colours);
        screenshot(name + (width == WIDE ? "-" : "-narrow-") + colours);
      }
      assertThat(script(misfits)).as("%s at %d px", name, width).isEmpty();
    }
  }

  /** Types wherever the focus is. */
  void type(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  String focused() {
    return driver.switchTo().activeElement().getAccessibleName();
  }

  private static String part(String title) {
    return title.equals("dialog") ? "//dialog" : "//section[@aria-label = '" + title + "']";
  }

  /** What the card with this title, or the "dialog", shows. */
  String text(String title) {
    return script("return arguments[0].innerText", find(part(title))).replaceAll("\\s+", " ");
  }

  void sees(String title, String... texts) {
    soon().untilAsserted(() -> assertThat(text(title)).contains(texts));
  }

  /** The last command that a card or the dialog shows. */
  String command(String title) {
    return find("(" + part(title) + "//div[@class = 'command']/code)[last()]").getText();
  }

  List<String> commands() {
    return driver.findElements(By.cssSelector(".command code")).stream()
        .map(WebElement::getText)
        .toList();
  }

  /** What the open dialog shows; empty if there is none. */
  String dialog() {
    return script("return document.querySelector('dialog')?.innerText ?? ''");
  }

  String script(String source, Object... arguments) {
    return String.valueOf(driver.executeScript(source, arguments));
  }

  /** What scripts and the content policy complained of since the last call. */
  List<String> errors() {
    return driver.manage().logs().get("browser").getAll().stream()
        .map(LogEntry::getMessage)
        .filter(message -> !message.matches(".*/(v1|console)/.* responded with a status of 4.*"))
        .toList();
  }

  /** Saves a picture, if {@code -Dconsole.screenshots} names a directory. */
  void screenshot(String name) throws IOException {
    String directory = System.getProperty("console.screenshots");
    if (directory == null) {
      return;
    }
    Path file = Files.createDirectories(Path.of(directory)).resolve(name + ".png");
    Object picture =
        driver
            .executeCdpCommand(
                "Page.captureScreenshot", Map.of("captureBeyondViewport", dialog().isEmpty()))
            .get("data");
    Files.write(file, Base64.getDecoder().decode(String.valueOf(picture)));
  }

  @Override
  public void close() {
    driver.quit();
  }
}
