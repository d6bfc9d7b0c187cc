package labkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apiguardian.api.API.Status.MAINTAINED;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;
import org.apiguardian.api.API;

/**
 * Decodes every file that people write or edit. Text is UTF-8, unless a byte order mark says that
 * it is UTF-16; the mark is not part of the text. No encoding is guessed, because a wrong guess
 * silently garbles names.
 *
 * <p>Text never contains NUL. UTF-16 without a mark and many binary files would otherwise pass for
 * UTF-8.
 */
@API(status = MAINTAINED)
public final class TextFile {

  /** What to tell the user about a file that cannot be decoded. */
  public static final String PROBLEM = "the file is not UTF-8 text; save it as UTF-8";

  /** Far more than any plan, key, gradebook, introduction or source file. */
  private static final int MAX_MEGABYTES = 16;

  private TextFile() {}

  /** A file cannot be decoded. The message names it, and says what to do. */
  public static final class EncodingException extends UsageException {
    public EncodingException(Object file) {
      super(file + ": " + PROBLEM);
    }
  }

  /** A file's text. Throws a {@link UsageException} if it is too large or is not valid. */
  public static String read(Path file) throws IOException {
    return decode(file, readBytes(file));
  }

  /** Like {@link #read}, but does not decode the file. */
  public static byte[] readBytes(Path file) throws IOException {
    Optional<String> problem = whyUnreadable(file, MAX_MEGABYTES);
    if (problem.isPresent()) {
      throw new UsageException(file + ": " + problem.get());
    }
    return Files.readAllBytes(file);
  }

  /**
   * Why a file must not be opened; empty if it may be. Reading a device may never end, and opening
   * a named pipe blocks.
   */
  public static Optional<String> whyUnreadable(Path file, int maxMegabytes) throws IOException {
    BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
    if (!attributes.isRegularFile()) {
      return Optional.of("this is not a regular file");
    }
    return attributes.size() > (long) maxMegabytes << 20
        ? Optional.of("the file is larger than %d MB".formatted(maxMegabytes))
        : Optional.empty();
  }

  /** Like {@link #read}, for contents that are in memory. The name is for the message. */
  public static String decode(Object name, byte[] bytes) {
    return tryDecode(bytes).orElseThrow(() -> new EncodingException(name));
  }

  /** Empty if the bytes are not valid text. */
  public static Optional<String> tryDecode(byte[] bytes) {
    try {
      return Optional.of(open(new ByteArrayInputStream(bytes)).readAllAsString());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /**
   * Decodes a file that may be too large for memory. The reader throws {@link
   * CharacterCodingException} when it gets to invalid bytes or a NUL.
   */
  public static Reader open(InputStream bytes) throws IOException {
    BOMInputStream in = skipMark(bytes);
    return new NulRejectingReader(new InputStreamReader(in, charsetOf(in).newDecoder()));
  }

  /** Never fails: invalid bytes become the replacement, and NULs stay. */
  public static String decodeReplacing(byte[] bytes, char replacement) {
    try {
      BOMInputStream in = skipMark(new ByteArrayInputStream(bytes));
      var decoder = charsetOf(in).newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
      return new InputStreamReader(in, decoder.replaceWith(String.valueOf(replacement)))
          .readAllAsString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The encoding that a file's byte order mark names, for writing it back; empty if it has none.
   */
  public static Optional<Charset> markedCharset(byte[] bytes) throws IOException {
    BOMInputStream in = skipMark(new ByteArrayInputStream(bytes));
    return in.hasBOM() ? Optional.of(charsetOf(in)) : Optional.empty();
  }

  private static BOMInputStream skipMark(InputStream bytes) throws IOException {
    return BOMInputStream.builder()
        .setInputStream(bytes)
        .setByteOrderMarks(ByteOrderMark.UTF_8, UTF_16LE, UTF_16BE)
        .get();
  }

  private static Charset charsetOf(BOMInputStream in) throws IOException {
    return in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : UTF_8;
  }

  private static final class NulRejectingReader extends Reader {
    private final Reader in;

    NulRejectingReader(Reader in) {
      this.in = in;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      int count = in.read(buffer, offset, length);
      for (int i = 0; i < count; i++) {
        if (buffer[offset + i] == '\0') {
          throw new CharacterCodingException();
        }
      }
      return count;
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
