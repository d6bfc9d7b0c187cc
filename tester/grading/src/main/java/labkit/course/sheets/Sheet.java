package labkit.course.sheets;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.TextFile;
import labkit.UsageException;
import labkit.grader.grades.PlainText;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import org.apache.commons.csv.QuoteMode;
import org.apache.commons.lang3.StringUtils;

/** A CSV file as an LMS or a spreadsheet saved it. Its cells can be changed in memory. */
public final class Sheet {

  private static final int MAX_ROWS = 100_000;
  private static final int MAX_CELLS = 3_000_000;
  private static final int MAX_ROWS_ABOVE_HEADER = 50;
  private static final List<Character> DELIMITERS = List.of(',', ';', '\t', '|');
  private static final String BYTE_ORDER_MARK = "\uFEFF";
  private static final Pattern SPACES = Pattern.compile("[\\s\\h]+");

  private final Path file;
  private final Optional<Charset> markedCharset;
  private final String lineEnd;
  private final char delimiter;
  private final List<Row> rows = new ArrayList<>();
  private final Row header;
  private final int originalWidth;
  private final List<Integer> idColumns;

  /** A row of cells. Two rows with the same cells are not equal. */
  public static final class Row {

    private final int number;
    private final List<String> cells;

    private Row(CSVRecord record) {
      number = (int) record.getRecordNumber();
      cells = new ArrayList<>(record.toList());
    }

    /** Counts from 1, as a spreadsheet does. */
    public int number() {
      return number;
    }

    /** The cell's {@link Sheet#normalize normalized} text; empty if the row is too short. */
    public String get(int column) {
      return normalize(raw(column));
    }

    private String raw(int column) {
      return column < cells.size() ? cells.get(column) : "";
    }

    public void set(int column, String text) {
      while (cells.size() <= column) {
        cells.add("");
      }
      cells.set(column, text);
    }

    /** The number of cells up to the last one that has text. */
    private int width() {
      int width = cells.size();
      while (width > 0 && get(width - 1).isEmpty()) {
        width--;
      }
      return width;
    }
  }

  private record Header(char delimiter, Row row) {}

  /** Reads a file whose header is the first row with a heading for an ID column. */
  public Sheet(Path file, Predicate<String> isIdHeading) throws IOException {
    this.file = file;
    if (Files.notExists(file)) {
      throw error("file not found");
    }
    byte[] bytes = TextFile.readBytes(file);
    String text =
        TextFile.tryDecode(bytes)
            .orElseThrow(() -> error("the file is not UTF-8 text; save it as \"CSV UTF-8\""));
    if (text.isBlank()) {
      throw error("the file is empty; download it again");
    }
    markedCharset = TextFile.markedCharset(bytes);
    lineEnd = text.contains("\r\n") ? "\r\n" : "\n";
    Header found = findHeader(text, isIdHeading);
    delimiter = found.delimiter;
    readRows(text);
    header = rows.get(found.row.number - 1);
    originalWidth = width();
    idColumns = columns(isIdHeading);
    for (Row row : body()) {
      if (row.width() > header.cells.size()) {
        throw error(
            "row %d has more cells than the header; check its quotes and separators"
                .formatted(row.number));
      }
    }
  }

  // ---- Reading

  private static CSVFormat.Builder format(char delimiter) {
    return CSVFormat.RFC4180.builder().setDelimiter(delimiter);
  }

  private Header findHeader(String text, Predicate<String> isIdHeading) throws IOException {
    List<Header> candidates = new ArrayList<>();
    for (char candidate : DELIMITERS) {
      // Lenient, because valid quoting looks broken when it is read with the wrong delimiter.
      CSVFormat lenient = format(candidate).setLenientEof(true).setTrailingData(true).get();
      try (CSVParser parser = CSVParser.parse(StringUtils.left(text, 1 << 18), lenient)) {
        parser.stream()
            .limit(MAX_ROWS_ABOVE_HEADER + 1)
            .map(Row::new)
            .filter(row -> row.cells.stream().map(Sheet::normalize).anyMatch(isIdHeading))
            .findFirst()
            .ifPresent(row -> candidates.add(new Header(candidate, row)));
      }
    }
    return candidates.stream()
        .max(Comparator.comparingInt(each -> each.row.cells.size()))
        .orElseThrow(
            () -> error("cannot find the ID column; give its exact heading with --id-column"));
  }

  private void readRows(String text) throws IOException {
    long widest = 0;
    try (CSVParser parser = CSVParser.parse(text, format(delimiter).get())) {
      for (CSVRecord record : parser) {
        widest = Math.max(widest, record.size());
        if (rows.size() == MAX_ROWS || widest * (rows.size() + 1) > MAX_CELLS) {
          throw error(
              "the file has more than %,d rows or %,d cells; delete the unused ones"
                  .formatted(MAX_ROWS, MAX_CELLS));
        }
        rows.add(new Row(record));
      }
    } catch (UncheckedIOException _) {
      throw error(
          "row %d has a misplaced or missing quotation mark; correct it or download the file again"
              .formatted(rows.size() + 1));
    }
  }

  // ---- Contents

  /** Removes the differences that nobody can see: extra spaces, and Unicode's normal forms. */
  public static String normalize(String text) {
    return Normalizer.normalize(SPACES.matcher(text).replaceAll(" ").strip(), Normalizer.Form.NFC);
  }

  /** Quotes a cell for a message. */
  public static String quote(String text) {
    return '"' + PlainText.sanitizeLine(text, 80) + '"';
  }

  public Path file() {
    return file;
  }

  public UsageException error(String problem) {
    return new UsageException(file + ": " + problem);
  }

  /** The columns with a fitting heading, or the one that the instructor has chosen. */
  public List<Integer> idColumns() {
    return idColumns;
  }

  public char delimiter() {
    return delimiter;
  }

  public int width() {
    return header.cells.size();
  }

  public String heading(int column) {
    return header.get(column);
  }

  public List<Integer> columns(Predicate<String> hasHeading) {
    return IntStream.range(0, width()).filter(i -> hasHeading.test(heading(i))).boxed().toList();
  }

  /** The column with this heading, in any letter case. Throws if there are several. */
  public Optional<Integer> column(String heading) {
    List<Integer> found = columns(normalize(heading)::equalsIgnoreCase);
    if (found.size() > 1) {
      throw error(
          "%d columns are named %s; rename or delete all but one"
              .formatted(found.size(), quote(heading)));
    }
    return found.stream().findFirst();
  }

  /** The rows below the header that are not empty. */
  public List<Row> body() {
    return rows.stream().skip(header.number).filter(row -> row.width() > 0).toList();
  }

  public int addColumn(String heading) {
    int column = width();
    header.set(column, heading);

    return column;
  }

  /** Whether the file itself lacks this column. */
  public boolean isAdded(int column) {
    return column >= originalWidth;
  }

  // ---- Writing

  /** These rows and columns below the header, with the original's encoding and delimiter. */
  public byte[] toOriginalFormat(List<Row> chosen, Collection<Integer> columns) throws IOException {
    return print(chosen, columns, delimiter).getBytes(markedCharset.orElse(UTF_8));
  }

  /** The same in the format that Canvas and Moodle import: UTF-8 with commas. */
  public byte[] toImportFormat(List<Row> chosen, Collection<Integer> columns) throws IOException {
    return print(chosen, columns, ',').getBytes(UTF_8);
  }

  private String print(List<Row> chosen, Collection<Integer> columns, char separator)
      throws IOException {
    StringBuilder text = new StringBuilder(markedCharset.isPresent() ? BYTE_ORDER_MARK : "");
    // Cells get quotes only where CSV needs them. By default, Brightspace's # would get them too.
    CSVFormat quoted = format(separator).setQuoteMode(QuoteMode.ALL).get();
    CSVFormat bare = format(separator).setQuote(null).get();
    for (Row row : Stream.concat(Stream.of(header), chosen.stream()).toList()) {
      List<String> cells = columns.stream().map(row::raw).toList();
      for (int i = 0; i < cells.size(); i++) {
        boolean needsQuotes = StringUtils.containsAny(cells.get(i), separator, '"', '\r', '\n');
        (needsQuotes ? quoted : bare).print(cells.get(i), text, /* newRecord= */ i == 0);
      }
      text.append(lineEnd);
    }
    return text.toString();
  }
}
