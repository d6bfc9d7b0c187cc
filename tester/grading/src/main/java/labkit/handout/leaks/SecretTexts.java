package labkit.handout.leaks;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Recognizes copies of secret texts by their <em>shingles</em>, which are runs of consecutive
 * words. A copy therefore counts even if it has been reformatted, edited a little, stripped of its
 * comments, or pasted into a page or a patch.
 *
 * <p>It does not recognize a rewrite, or a quotation of a few lines.
 */
public final class SecretTexts {

  private static final int WORDS_PER_SHINGLE = 8;

  /** A text with fewer secret shingles could match by chance, so only an exact copy counts. */
  private static final int MIN_SHINGLES = 20;

  /** A copy has half of a text's secret shingles, or this many, which is about 25 lines of code. */
  private static final int ENOUGH_SHINGLES = 100;

  private static final Pattern COMMENT_OR_IMPORT =
      Pattern.compile("//.*+|/\\*(?s:.*?)\\*/|\nimport .*+");

  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;
  private static final long NO_WORDS = 0;
  private static final int FILTER_BITS = 24;

  private final Map<Long, Secret> byAllWords = new HashMap<>();
  private final List<Version> versions = new ArrayList<>();

  /** The values are indexes into {@link #versions}. */
  private final Map<Long, List<Integer>> byShingle = new HashMap<>();

  /** Rules out most of a handout's millions of shingles without a lookup. */
  private final BitSet filter = new BitSet(1 << FILTER_BITS);

  /** A secret with or without its comments: the hash of all its words, and its shingles. */
  private record Words(Secret secret, long whole, Set<Long> shingles) {}

  /** The same once it has been indexed, with the number of its shingles that make a copy. */
  private record Version(Secret secret, int threshold) {}

  /** Adds secrets, except for whatever they share with texts that students get anyway. */
  public void addAll(Map<Secret, String> secrets, Collection<String> publicTexts) {
    if (secrets.isEmpty()) {
      return;
    }
    List<Words> all = new ArrayList<>();
    secrets.forEach((secret, text) -> {
      for (String version : List.of(text, COMMENT_OR_IMPORT.matcher(text).replaceAll(" "))) {
        Set<Long> shingles = new HashSet<>();
        all.add(new Words(secret, hashWords(version, shingles::add), shingles));
        shingles.forEach(shingle -> filter.set(filterIndex(shingle)));
      }
    });
    Set<Long> publicShingles = new HashSet<>();
    Set<Long> publicWholes = new HashSet<>(Set.of(NO_WORDS));
    publicTexts.forEach(text -> publicWholes.add(collectMatches(text, publicShingles)));
    for (Words words : all) {
      if (!publicWholes.contains(words.whole)) {
        byAllWords.putIfAbsent(words.whole, words.secret);
      }
      words.shingles.removeIf(publicShingles::contains);
      if (words.shingles.size() >= MIN_SHINGLES) {
        int index = versions.size();
        versions.add(
            new Version(words.secret, Math.min(words.shingles.size() / 2, ENOUGH_SHINGLES)));
        words.shingles.forEach(
            it -> byShingle.computeIfAbsent(it, _ -> new ArrayList<>()).add(index));
      }
    }
  }

  /** The secrets that this text copies, beginning with the closest match. */
  Set<Secret> findIn(String text) {
    Set<Long> matches = new HashSet<>();
    long allWords = collectMatches(text, matches);
    Set<Secret> found = new LinkedHashSet<>();
    if (byAllWords.containsKey(allWords)) {
      found.add(byAllWords.get(allWords));
    }
    int[] counts = new int[versions.size()];
    for (long shingle : matches) {
      byShingle.getOrDefault(shingle, List.of()).forEach(index -> counts[index]++);
    }
    IntStream.range(0, counts.length)
        .filter(index -> counts[index] >= versions.get(index).threshold)
        .boxed()
        .sorted(Comparator.comparingInt(index -> -counts[index]))
        .forEach(index -> found.add(versions.get(index).secret));
    return found;
  }

  /** Collects the shingles that may be a secret's, and returns the hash of all the words. */
  private long collectMatches(String text, Set<Long> matches) {
    return hashWords(
        text,
        shingle -> {
          if (filter.get(filterIndex(shingle))) {
            matches.add(shingle);
          }
        });
  }

  private static int filterIndex(long shingle) {
    return (int) (shingle >>> (Long.SIZE - FILTER_BITS));
  }

  /** Reports the hash of each shingle, and returns a hash of all the words. */
  private static long hashWords(String text, LongConsumer onShingle) {
    long[] recent = new long[WORDS_PER_SHINGLE];
    long all = NO_WORDS;
    long word = 0;
    int count = 0;
    for (int i = 0; i <= text.length(); i++) {
      char c = i < text.length() ? text.charAt(i) : ' ';
      if (isInWord(c)) {
        word = (word + c) * MULTIPLIER;
      } else if (word != 0) {
        word ^= word >>> Integer.SIZE;
        all = (all + word) * MULTIPLIER;
        recent[count++ % WORDS_PER_SHINGLE] = word;
        word = 0;
        if (count >= WORDS_PER_SHINGLE) {
          long shingle = 0;
          for (int j = 0; j < WORDS_PER_SHINGLE; j++) {
            shingle = (shingle + recent[(count + j) % WORDS_PER_SHINGLE]) * MULTIPLIER;
          }
          onShingle.accept(shingle);
        }
      }
    }
    return all;
  }

  /** Only ASCII, which reads the same in every encoding. */
  private static boolean isInWord(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_';
  }
}
