package labkit.viewer;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import labkit.Resources;
import labkit.files.AtomicFile;
import labkit.files.Sha256;
import org.jspecify.annotations.Nullable;

/**
 * Writes a run's timeline as one HTML file that works offline in any browser.
 *
 * <p>The data is compressed and Base64-encoded, so no value from the run can be parsed as HTML. The
 * content security policy allows only the page's own script and style.
 */
final class PageWriter {

  private static final String RESOURCE_FOLDER = "labkit/viewer/";

  private static final List<String> STYLES =
      List.of(
          "theme.css", "page/page.css", "page/cluster.css", "page/timeline.css", "page/code.css");

  private static final String MAIN_MODULE = "main.js";

  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{([a-z-]+)}}");

  private static volatile @Nullable String linkedScript;

  private PageWriter() {}

  /** Writes through a temporary file, so that other processes never see a partial page. */
  static void write(Path file, PageData data) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    if (folder == null) {
      throw new IOException("cannot write the timeline to " + file);
    }
    Files.createDirectories(folder);
    AtomicFile.write(file, html(data));
  }

  static String html(PageData data) throws IOException {
    String _ = script(); // first, because the data may still have to wait for its code
    return html(compress(data.toJson()), "", "");
  }

  /** {@code origin} is an extra source for the security policy to allow; empty for none. */
  static String html(String data, String origin, String extraHtml) throws IOException {
    StringBuilder styles = new StringBuilder();
    for (String name : STYLES) {
      styles.append(resource(name));
    }
    String style = styles.toString();
    String script = script();
    String policy =
        "default-src 'none'; base-uri 'none'; form-action 'none'; script-src '%s' %s; style-src '%s' %s; connect-src %s"
            .formatted(
                hash(script), origin, hash(style), origin, origin.isEmpty() ? "'none'" : origin);
    Map<String, String> parts =
        Map.of(
            "policy", policy,
            "style", style,
            "script", script,
            "data", data,
            "extension", extraHtml);
    return PLACEHOLDER
        .matcher(resource("page/page.html"))
        .replaceAll(placeholder ->
            Matcher.quoteReplacement(Objects.requireNonNull(parts.get(placeholder.group(1)))));
  }

  private static String script() throws IOException {
    String script = linkedScript;
    if (script == null) {
      script = highlighter() + PageScript.link(MAIN_MODULE, name -> resource("page/" + name));
      linkedScript = script;
    }
    return script;
  }

  /** Prism and its license, which the build has unpacked; see this module's pom.xml. */
  private static String highlighter() throws IOException {
    StringBuilder script =
        new StringBuilder("/* Prism, prismjs.com\n" + resource("prism/LICENSE") + "*/\n");
    for (String part : List.of("core", "clike", "java")) {
      script.append(resource("prism/prism-" + part + ".min.js")).append('\n');
    }
    return script.toString();
  }

  private static String resource(String name) throws IOException {
    String text =
        Resources.text(RESOURCE_FOLDER + name)
            .orElseThrow(() -> new IOException("the kit is missing /" + RESOURCE_FOLDER + name));
    // Normalize line endings as the browser does, so that the security policy's hashes match.
    return text.replace("\r\n", "\n");
  }

  private static String compress(String data) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new FastGzip(bytes)) {
      out.write(data.getBytes(StandardCharsets.UTF_8));
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(OutputStream out) throws IOException {
      super(out);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }

  /** The hash that allows an inline script or style in the content security policy. */
  private static String hash(String text) {
    byte[] digest = Sha256.newDigest().digest(text.getBytes(StandardCharsets.UTF_8));
    return "sha256-" + Base64.getEncoder().encodeToString(digest);
  }
}
