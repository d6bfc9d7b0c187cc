package labkit.report;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import labkit.Sha256;

/**
 * Writes the page of a run: one HTML file that works in any browser without a network.
 *
 * <p>The data are compressed and encoded in Base64, so values of the run cannot be read as HTML.
 * The page's security policy allows only its own script and style, and no loading.
 */
final class PageWriter {

  private static final String FOLDER = "/labkit/report/";

  private static final List<String> STYLES =
      List.of("theme.css", "page/page.css", "page/cluster.css", "page/timeline.css");

  /** The file with the names of all scripts in their order. */
  private static final String SCRIPTS = "page/scripts.txt";

  private static final Pattern SLOT = Pattern.compile("\\{\\{([a-z-]+)}}");

  private PageWriter() {}

  /** Writes the page. Other processes never see an incomplete file. */
  static void write(Path file, PageData data) throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    if (folder == null) {
      throw new IOException("cannot write the timeline to " + file);
    }
    Files.createDirectories(folder);
    Path unfinished =
        folder.resolve(file.getFileName() + "." + ProcessHandle.current().pid() + ".unfinished");
    try {
      Files.writeString(unfinished, html(data.toJson()));
      Files.move(unfinished, file, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  /** The page with its data as JSON. */
  static String html(String data) throws IOException {
    return html(packed(data), "", "");
  }

  /** The page without a run, extended by HTML that may load scripts and styles from its server. */
  static String playground(String extension) throws IOException {
    return html("", "'self'", extension);
  }

  private static String html(String data, String server, String extension) throws IOException {
    StringBuilder styles = new StringBuilder();
    for (String name : STYLES) {
      styles.append(resource(name));
    }
    String style = styles.toString();
    String script = script();
    String policy =
        "default-src 'none'; base-uri 'none'; form-action 'none'; script-src '%s' %s; style-src '%s' %s; connect-src %s"
            .formatted(
                hash(script), server, hash(style), server, server.isEmpty() ? "'none'" : server);
    Map<String, String> parts =
        Map.of(
            "policy", policy,
            "style", style,
            "script", script,
            "data", data,
            "extension", extension);
    return SLOT.matcher(resource("page/page.html"))
        .replaceAll(
            slot -> Matcher.quoteReplacement(Objects.requireNonNull(parts.get(slot.group(1)))));
  }

  // The scripts share one function scope, apart from the global one.
  private static String script() throws IOException {
    StringBuilder script = new StringBuilder("(() => {\n'use strict';\n\n");
    for (String name : resource(SCRIPTS).lines().toList()) {
      script
          .append("// ---------- ")
          .append(name)
          .append('\n')
          .append(resource("page/" + name))
          .append('\n');
    }
    return script.append("})();\n").toString();
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = PageWriter.class.getResourceAsStream(FOLDER + name)) {
      if (in == null) {
        throw new IOException("the kit is missing " + FOLDER + name);
      }
      // The browser hashes the text with \n as line end.
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
    }
  }

  private static String packed(String data) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      out.write(data.getBytes(StandardCharsets.UTF_8));
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  /** The hash by which the page's security policy allows its own script and style. */
  private static String hash(String text) {
    byte[] digest = Sha256.newDigest().digest(text.getBytes(StandardCharsets.UTF_8));
    return "sha256-" + Base64.getEncoder().encodeToString(digest);
  }
}
