package labkit.viewer;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import labkit.ProjectLayout;
import labkit.Resources;
import labkit.files.AtomicFile;
import labkit.files.Sha256;

/**
 * Writes a run's timeline as an HTML file that works offline in any browser. The solution's code
 * goes in a second file beside it, which is a script because a local page can load nothing else.
 *
 * <p>The data is compressed and Base64-encoded, so no value from the run can be parsed as HTML. The
 * content security policy allows no network access, and no inline script or style but the page's
 * own.
 */
public final class PageWriter {

  private static final List<String> STYLES =
      List.of(
          "theme.css", "page/page.css", "page/cluster.css", "page/timeline.css", "page/code.css");

  private static final String MAIN_MODULE = "main.js";

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{([a-z-]+)}}");
  private static final Pattern RUN_DATA = Pattern.compile("gzip\\+base64\">([A-Za-z0-9+/=]+)<");
  private static final Pattern CODE_DATA = Pattern.compile("data: '([A-Za-z0-9+/=]+)'");

  private PageWriter() {}

  /**
   * A timeline's data, compressed and Base64-encoded.
   *
   * @param code a {@link PageData.Code}; empty if there is none
   */
  record Packed(String run, String code) {}

  /** Writes a page that has no code. */
  static void write(Path file, PageData data) throws IOException {
    write(file, data, Optional.empty());
  }

  static void write(Path file, PageData data, Optional<PageData.Code> code) throws IOException {
    write(
        file,
        new Packed(compress(data.toJson()), code.isEmpty() ? "" : compress(code.get().toJson())));
  }

  /** Writes through temporary files, so that other processes never see a partial page. */
  static void write(Path file, Packed data) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    if (folder == null) {
      throw new IOException("cannot write the timeline to " + file);
    }
    Files.createDirectories(folder);
    String codeId = data.code.isEmpty() ? "" : hash(data.code);
    if (!codeId.isEmpty()) {
      AtomicFile.write(
          ProjectLayout.codeFileOf(file),
          """
          // Your solution's code, for the timeline that has the same name. Keep this file private.
          window.timelineCode = { id: '%s', data: '%s' };
          """
              .formatted(codeId, data.code));
    }
    AtomicFile.write(file, html(data.run, codeId, /* origin= */ "", /* extraHtml= */ ""));
  }

  /** Reads only the data, whatever else the files contain. Empty if there is no such page. */
  static Optional<Packed> read(Path file) throws IOException {
    String code = find(CODE_DATA, ProjectLayout.codeFileOf(file)).orElse("");
    return find(RUN_DATA, file).map(run -> new Packed(run, code));
  }

  private static Optional<String> find(Pattern data, Path file) throws IOException {
    if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
      return Optional.empty();
    }
    Matcher found = data.matcher(Files.readString(file, StandardCharsets.ISO_8859_1));
    return found.find() ? Optional.of(found.group(1)) : Optional.empty();
  }

  /** A page that gets its runs from the server that it came from. */
  public static String servedHtml(String extraHtml) throws IOException {
    return html(/* data= */ "", /* codeId= */ "", "'self'", extraHtml);
  }

  /** {@code origin} is an extra source for the security policy to allow; empty for none. */
  private static String html(String data, String codeId, String origin, String extraHtml)
      throws IOException {
    String style = STYLES.stream().map(PageWriter::resource).collect(Collectors.joining());
    String script = highlighter() + PageScript.link(MAIN_MODULE, name -> resource("page/" + name));
    // Browsers differ on whether one local file is 'self' to another.
    String scripts = codeId.isEmpty() ? origin : "'self' file:";
    String policy =
        "default-src 'none'; base-uri 'none'; form-action 'none'; script-src '%s' %s; style-src '%s' %s; connect-src %s"
            .formatted(
                hash(script), scripts, hash(style), origin, origin.isEmpty() ? "'none'" : origin);
    Map<String, String> parts =
        Map.of(
            "policy", policy,
            "style", style,
            "script", script,
            "data", data,
            "code-id", codeId,
            "extension", extraHtml);
    return PLACEHOLDER
        .matcher(resource("page/page.html"))
        .replaceAll(placeholder ->
            Matcher.quoteReplacement(Objects.requireNonNull(parts.get(placeholder.group(1)))));
  }

  /** Prism and its license, which the build has unpacked; see this module's pom.xml. */
  private static String highlighter() {
    StringBuilder script =
        new StringBuilder("/* Prism, prismjs.com\n" + resource("prism/LICENSE") + "*/\n");
    for (String part : List.of("core", "clike", "java")) {
      script.append(resource("prism/prism-" + part + ".min.js")).append('\n');
    }
    return script.toString();
  }

  private static String resource(String name) {
    // Normalize line endings as the browser does, so that the security policy's hashes match.
    return Resources.text(PageWriter.class, name).replace("\r\n", "\n");
  }

  private static String compress(String data) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(data.getBytes(StandardCharsets.UTF_8));
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  /** The hash that allows an inline script or style in the content security policy. */
  private static String hash(String text) {
    byte[] digest = Sha256.newDigest().digest(text.getBytes(StandardCharsets.UTF_8));
    return "sha256-" + Base64.getEncoder().encodeToString(digest);
  }
}
