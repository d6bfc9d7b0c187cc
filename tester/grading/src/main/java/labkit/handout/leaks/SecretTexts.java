package labkit.handout.leaks;

import java.util.BitSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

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
      Pattern.compile("//.*|/\\*(?s:.*?)\\*/|(?m:^import .*)");

  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;
  private static final int FILTER_BITS = 24;

  private final Map<Long, Secret> byAllWords = new HashMap<>();
  private final Map<Long, List<Version>> byShingle = new HashMap<>();

  /** Rules out most of a handout's millions of shingles without a lookup. */
  private final BitSet filter = new BitSet(1 << FILTER_BITS);

  /** A secret with or without its comments, and how many of its shingles make a copy. */
  private record Version(Secret secret, int threshold) {}

  /** What students get anyway, and so says nothing about a leak. */
  public static final class PublicTexts {
    private final Set<Long> shingles = new HashSet<>();
    private final Set<Long> allWords = new HashSet<>();

    public PublicTexts(List<String> texts) {
      for (String text : texts) {
        for (String version : versionsOf(text)) {
          allWords.add(hashWords(version, shingles::add));
        }
      }
    }
  }

  public void add(Secret secret, String text, PublicTexts known) {
    for (String version : versionsOf(text)) {
      Set<Long> shingles = new HashSet<>();
      long allWords = hashWords(version, shingles::add);
      if (allWords != 0 && !known.allWords.contains(allWords)) {
        byAllWords.putIfAbsent(allWords, secret);
      }
      shingles.removeIf(known.shingles::contains);
      if (shingles.size() >= MIN_SHINGLES) {
        Version added = new Version(secret, Math.min(shingles.size() / 2, ENOUGH_SHINGLES));
        for (long shingle : shingles) {
          byShingle.computeIfAbsent(shingle, _ -> new ArrayList<>()).add(added);
          filter.set(filterIndex(shingle));
        }
      }
    }
  }

  /** The secrets that this text copies, beginning with the closest match. */
  Set<Secret> findIn(String text) {
    Set<Long> matches = new HashSet<>();
    long allWords =
        hashWords(
            text,
            shingle -> {
              if (filter.get(filterIndex(shingle))) {
                matches.add(shingle);
              }
            });
    Set<Secret> found = new LinkedHashSet<>();
    if (byAllWords.containsKey(allWords)) {
      found.add(byAllWords.get(allWords));
    }
    Map<Version, Integer> counts = new IdentityHashMap<>();
    for (long shingle : matches) {
      byShingle.getOrDefault(shingle, List.of()).forEach(it -> counts.merge(it, 1, Integer::sum));
    }
    counts.entrySet().stream()
        .filter(each -> each.getValue() >= each.getKey().threshold)
        .sorted(
            Map.Entry.<Version, Integer>comparingByValue()
                .reversed()
                .thenComparing(each -> each.getKey().secret.name()))
        .forEach(each -> found.add(each.getKey().secret));
    return found;
  }

  private static List<String> versionsOf(String text) {
    return List.of(text, COMMENT_OR_IMPORT.matcher(text).replaceAll(" "));
  }

  private static int filterIndex(long shingle) {
    return (int) (shingle >>> (Long.SIZE - FILTER_BITS));
  }

  /** Reports the hash of each shingle, and returns a hash of all the words, or 0 for none. */
  private static long hashWords(String text, LongConsumer onShingle) {
    long[] recent = new long[WORDS_PER_SHINGLE];
    long all = 0;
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
