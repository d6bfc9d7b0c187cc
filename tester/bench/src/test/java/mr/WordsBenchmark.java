package mr;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import labkit.files.FileTree;
import labkit.labs.mr.wordcount.WordCount;

/**
 * The single-threaded baseline for {@code make words-bench}. Given a folder and a size in MB, it
 * generates texts there. Given only the folder, it counts their words.
 */
final class WordsBenchmark {

  private static final int BOOK_BYTES = 20_000_000;
  private static final int VOCABULARY_SIZE = 60_000;
  private static final int WORDS_PER_LINE = 12;

  private WordsBenchmark() {}

  public static void main(String[] arguments) throws IOException {
    Path folder = Path.of(arguments[0]);
    if (arguments.length > 1) {
      write(folder, Integer.parseInt(arguments[1]) * 1_000_000L);
    } else {
      count(folder);
    }
  }

  /** Word frequencies follow Zipf's law, as they do in real text. */
  private static void write(Path folder, long size) throws IOException {
    Files.createDirectories(folder);
    Random random = new Random(1);
    List<String> words = new ArrayList<>();
    for (int i = 0; i < VOCABULARY_SIZE; i++) {
      words.add(
          Long.toString(random.nextLong(1L << (10 + random.nextInt(25))), 26)
              .replaceAll("[0-9]", "e"));
    }
    for (long written = 0; written < size; written += BOOK_BYTES) {
      try (Writer book = Files.newBufferedWriter(folder.resolve("book-" + written + ".txt"))) {
        int letters = 0;
        for (int i = 1; letters < Math.min(BOOK_BYTES, size - written); i++) {
          String word = words.get((int) Math.pow(VOCABULARY_SIZE, random.nextDouble()) - 1);
          book.append(word).append(i % WORDS_PER_LINE == 0 ? '\n' : ' ');
          letters += word.length() + 1;
        }
      }
    }
  }

  private static void count(Path folder) throws IOException {
    long begin = System.nanoTime();
    Application application = new WordCount();
    SortedMap<String, List<String>> values = new TreeMap<>();
    for (Path book : FileTree.files(folder)) {
      application
          .map(book.toString(), Files.readString(book))
          .forEach(
              pair -> values.computeIfAbsent(pair.key(), _ -> new ArrayList<>()).add(pair.value()));
    }
    long words =
        values.entrySet().stream()
            .mapToLong(word -> Long.parseLong(application.reduce(word.getKey(), word.getValue())))
            .sum();
    System.out.printf(
        Locale.ROOT, "one thread: %,d words in %.1f s%n", words, (System.nanoTime() - begin) / 1e9);
  }
}
