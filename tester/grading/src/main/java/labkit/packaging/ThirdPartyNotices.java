package labkit.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.Resources;

/**
 * Writes the notices that must accompany redistributed libraries: a table of the jars, followed by
 * their license texts and NOTICE files. The licenses and URLs come from {@code libraries.txt}.
 */
public final class ThirdPartyNotices {

  public static final String NAME = "THIRD-PARTY-NOTICES.md";

  private static final Pattern JAR = Pattern.compile("(?<artifact>.+?)-(?<version>\\d.*)\\.jar");
  private static final Pattern LEGAL_FILE =
      Pattern.compile("(?i)META-INF/(?:(?:LICENSE|NOTICE)[^/]*|[^/]+-LICENSE|licenses/[^/]+)");
  private static final Pattern OWN_LICENSE = Pattern.compile("(?i)META-INF/LICENSE(?:\\.\\w+)?");

  private static final String RESOURCES = "labkit/packaging/";

  private final Map<String, Library> libraries = new HashMap<>();
  private final StringBuilder table = new StringBuilder();
  private final List<String> jarsWithUnknownLicense = new ArrayList<>();

  /** Keyed by the text without whitespace, so that a text that many jars share appears once. */
  private final Map<String, LegalText> texts = new LinkedHashMap<>();

  private record Library(String license, String url) {}

  private record LegalText(String title, String text, Set<String> jars) {}

  private ThirdPartyNotices() {
    for (String line : Resources.requiredText(RESOURCES + "libraries.txt").lines().toList()) {
      if (!line.isBlank() && !line.startsWith("#")) {
        String[] columns = line.split(" +", -1);
        libraries.put(columns[0], new Library(columns[1], columns[2]));
      }
    }
  }

  /**
   * Writes the notices for these jars into a folder.
   *
   * @return the names of the jars whose license or license text is unknown, such as a jar that an
   *     instructor has added; they are listed with whatever texts they contain
   */
  public static List<String> write(Collection<Path> jars, Path folder) throws IOException {
    ThirdPartyNotices notices = new ThirdPartyNotices();
    for (Path jar : jars.stream().sorted(Comparator.comparing(Path::getFileName)).toList()) {
      notices.add(jar);
    }
    Files.writeString(folder.resolve(NAME), notices.markdown());
    return List.copyOf(notices.jarsWithUnknownLicense);
  }

  private void add(Path jar) throws IOException {
    String name = jar.getFileName().toString();
    Matcher parts = JAR.matcher(name);
    boolean hasVersion = parts.matches();
    String artifact = hasVersion ? parts.group("artifact") : name;
    Library library = libraries.getOrDefault(artifact, new Library("unknown", "unknown"));
    String version = hasVersion ? parts.group("version") : "unknown";
    table.append(
        "| `%s` | %s | %s | %s |\n".formatted(name, version, library.license, library.url));
    boolean hasLicense = addTextsInside(jar) || addBundledLicense(name, artifact, library);
    if (!hasLicense || !libraries.containsKey(artifact)) {
      jarsWithUnknownLicense.add(name);
    }
  }

  /** Adds the texts in a jar's META-INF. Returns whether the jar's own license is among them. */
  private boolean addTextsInside(Path jar) throws IOException {
    Map<String, byte[]> files = Archive.read(jar, LEGAL_FILE.asMatchPredicate());
    files.forEach((file, text) ->
        addText(
            file.substring(file.indexOf('/') + 1),
            new String(text, UTF_8),
            jar.getFileName().toString()));
    return files.keySet().stream().anyMatch(OWN_LICENSE.asMatchPredicate());
  }

  /** Adds the kit's copy of a library's license. Returns false if there is none. */
  private boolean addBundledLicense(String jar, String artifact, Library library) {
    for (String candidate : List.of(artifact.replaceFirst("-.*", ""), library.license())) {
      Optional<String> text = Resources.text(RESOURCES + "licenses/" + candidate + ".txt");
      if (text.isPresent()) {
        addText("LICENSE", text.get(), jar);
        return true;
      }
    }
    return false;
  }

  private void addText(String title, String text, String jar) {
    texts
        .computeIfAbsent(
            text.replaceAll("\\s", ""), _ -> new LegalText(title, text, new LinkedHashSet<>()))
        .jars()
        .add(jar);
  }

  private String markdown() {
    StringBuilder page =
        new StringBuilder(
                """
                # Third-party notices

                The libraries below are redistributed unmodified in `lib/`, each under its own license. Their source code is
                available from the project URLs. The license texts and notices follow the table.

                The kit's own jar includes parts of [Prism](https://prismjs.com), whose MIT license is in
                `labkit/viewer/prism/LICENSE` there.

                | Jar | Version | License | Project |
                | --- | --- | --- | --- |
                """)
            .append(table);
    for (LegalText each : texts.values()) {
      String text = each.text.replace("\r\n", "\n").stripTrailing();
      page.append(
          "\n## %s\n\nApplies to `%s`.\n\n````text\n%s\n````\n"
              .formatted(each.title, String.join("`, `", each.jars), text));
    }
    return page.toString();
  }
}
