package labkit.labs.mr.wordcount;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import labkit.TextFile;
import labkit.cluster.CheckFailedError;
import labkit.labs.mr.wordcount.InputNotes.Reason;
import labkit.labs.mr.wordcount.TextFiles.Found;
import org.apache.commons.lang3.ArrayUtils;

/**
 * Decodes the user's files and splits them into pieces, one for each map task (section 3.1 of the
 * paper). Splitting the decoded text means that a piece never ends inside a character or a word.
 */
final class TextPieces {

  /** At most 12 MB of UTF-8, which a worker maps in well under its 10 s. */
  static final int MAX_CHARS = 4 << 20;

  /** Beyond this many files, small ones share a piece: each piece costs a file per reduce task. */
  private static final int MANY_FILES = 200;

  private static final int MAX_NAME_LENGTH = 40;
  private static final int BLOCK_BYTES = 8_192;

  /** Saved terminal output has these, and their last letter would join the next word. */
  private static final Pattern COLOR_CODE = Pattern.compile("\\e\\[[0-9;?]*[A-Za-z]");

  private final InputNotes notes;
  private final BiConsumer<String, String> consumer;
  private final char[] buffer = new char[1 << 16];
  private final StringBuilder pending = new StringBuilder();
  private int pieces;

  private TextPieces(InputNotes notes, BiConsumer<String, String> consumer) {
    this.notes = notes;
    this.consumer = consumer;
  }

  /**
   * Splits the text files, and notes the others.
   *
   * @param consumer gets the name and the text of each piece. The name is unique, and short and
   *     plain enough for a solution to use it in the names of its own files.
   * @throws IOException if a file that was readable a moment ago no longer is
   * @throws CheckFailedError if a text file is in another encoding, since its words would be wrong
   */
  static void split(List<Found> files, InputNotes notes, BiConsumer<String, String> consumer)
      throws IOException {
    TextPieces splitter = new TextPieces(notes, consumer);
    long bytes = files.stream().mapToLong(Found::size).sum();
    long minChars = files.size() > MANY_FILES ? Math.min(bytes / MANY_FILES, MAX_CHARS / 2) : 0;
    for (Found file : files) {
      splitter.append(file);
      if (splitter.pending.length() >= minChars || file.equals(files.getLast())) {
        splitter.emit(file, splitter.pending.length());
      }
    }
  }

  private void append(Found file) throws IOException {
    try {
      if (isBinary(file.path())) {
        notes.add(Reason.BINARY, file.name());
        return;
      }
    } catch (IOException _) {
      notes.add(Reason.UNREADABLE, file.name());
      return;
    }
    if (!pending.isEmpty()) {
      pending.append('\n');
    }
    try (InputStream bytes = Files.newInputStream(file.path());
        Reader in = TextFile.open(bytes)) {
      for (int length = in.read(buffer); length >= 0; length = in.read(buffer)) {
        pending.append(buffer, 0, length);
        if (pending.length() > MAX_CHARS) {
          emit(file, findCut(file));
        }
      }
    } catch (CharacterCodingException _) {
      throw CheckFailedError.fatal(
          "%s: %s", InputNotes.shorten(file.path().toString()), TextFile.PROBLEM);
    }
  }

  /** Whether the file is a PDF, or has a zero byte that is not part of a UTF-16 character. */
  private static boolean isBinary(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] block = in.readNBytes(BLOCK_BYTES);
      String start = TextFile.decodeReplacing(block, '?');
      if (start.startsWith("%PDF-") || start.contains("\0")) { // some PDFs are pure ASCII
        return true;
      }
      if (TextFile.markedCharset(block).isPresent()) {
        return false;
      }
      while (block.length > 0 && !ArrayUtils.contains(block, (byte) 0)) {
        block = in.readNBytes(BLOCK_BYTES);
      }
      return block.length > 0;
    }
  }

  private int findCut(Found file) {
    int limit = Character.isLowSurrogate(pending.charAt(MAX_CHARS)) ? MAX_CHARS - 1 : MAX_CHARS;
    int cut = limit;
    while (cut > 0 && WordCount.continuesWord(pending.codePointBefore(cut))) {
      cut = pending.offsetByCodePoints(cut, -1);
    }
    if (cut == 0) {
      notes.add(Reason.ENDLESS_WORD, file.name());
      return limit;
    }
    return cut;
  }

  private void emit(Found file, int length) {
    if (length == 0) {
      return;
    }
    String plain = file.name().replaceAll("[^A-Za-z0-9._-]", "_");
    String end = plain.substring(Math.max(0, plain.length() - MAX_NAME_LENGTH));
    String text = COLOR_CODE.matcher(pending.substring(0, length)).replaceAll("");
    consumer.accept("%04d-%s".formatted(pieces++, end), text);
    pending.delete(0, length);
  }
}
