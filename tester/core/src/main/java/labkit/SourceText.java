package labkit;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import org.apiguardian.api.API;

/**
 * A source file's text, decoded from whichever encoding an editor used: UTF-8 with or without a
 * byte order mark (BOM), UTF-16 with one, or Windows-1252.
 *
 * @param text without a BOM
 * @param hasKnownEncoding whether it is UTF-8 or UTF-16; if not, non-ASCII characters are a guess
 * @param isUtf8WithoutBom if so, javac can read the file directly
 */
@API(status = MAINTAINED)
public record SourceText(String text, boolean hasKnownEncoding, boolean isUtf8WithoutBom) {

  private static final Charset WINDOWS = Charset.forName("windows-1252");

  public static SourceText of(Path file) {
    try {
      return of(Files.readAllBytes(file));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static SourceText of(byte[] bytes) {
    String prefixHex = HexFormat.of().formatHex(bytes, 0, Math.min(3, bytes.length));
    if (prefixHex.equals("efbbbf")) { // the UTF-8 byte order mark
      return new SourceText(of(Arrays.copyOfRange(bytes, 3, bytes.length)).text, true, false);
    }
    if (prefixHex.startsWith("feff") || prefixHex.startsWith("fffe")) { // the UTF-16 marks
      return new SourceText(new String(bytes, StandardCharsets.UTF_16), true, false);
    }
    try {
      ByteBuffer all = ByteBuffer.wrap(bytes);
      return new SourceText(StandardCharsets.UTF_8.newDecoder().decode(all).toString(), true, true);
    } catch (CharacterCodingException _) {
      return new SourceText(new String(bytes, WINDOWS), false, false);
    }
  }
}
