package labkit.rules;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A change to one of the labs' tests or helpers, which earlier rules undo:
 *
 * <pre>{@code
 * # The reason.
 * file: src/test/java/kvraft/ContractKvTest.java
 * tests: kvraft.TestContractExample4B
 * @@ TestContractExample4B
 *  context();
 * -earlier();
 * +today();
 * }</pre>
 *
 * A hunk is found by its {@link Token}s, which must occur once in the file, or in the void method
 * that its header names. An edit to its context is a conflict too, so give it as little as it
 * needs. Earlier code gets the imports that a hunk removes.
 *
 * @param file its path from the project's root, with slashes
 * @param tests a regular expression for the package and name of each test that it affects
 */
record TestChange(Rules version, String reason, String file, String tests, List<Hunk> hunks) {

  private static final Pattern BEFORE_REASON = Pattern.compile("(?m)^(?=#)(?<!^#.{0,999}\n)");
  private static final Pattern CHANGE =
      Pattern.compile("((?:#.*\n)+)file: (\\S+)\ntests: (\\S+)\n((?:@@.*\n(?:[-+ ].*\n)+)+)");
  private static final Pattern HUNK = Pattern.compile("@@(.*)\n((?:[-+ ].*\n)+)");
  private static final Pattern PIECE = Pattern.compile("(?: .*\n)+|(?:[-+].*\n)+");
  private static final Pattern IMPORT = Pattern.compile("(?m)^import .*;");

  /** Consecutive lines of a hunk. Context is the same in both versions. */
  record Piece(String earlier, String today) {}

  /** {@code test} is empty unless the hunk is confined to a method. */
  record Hunk(String test, List<Piece> pieces) {}

  /** The changes in a patch file, oldest first. Throws IllegalArgumentException if malformed. */
  static List<TestChange> parseAll(Rules version, String patch) {
    return split(patch).map(text -> parse(version, text)).toList();
  }

  static Stream<String> split(String patch) {
    return BEFORE_REASON
        .splitAsStream((patch.strip() + "\n").replaceAll("\\R+", "\n"))
        .filter(text -> !text.isBlank());
  }

  static TestChange parse(Rules version, String text) {
    Matcher change = CHANGE.matcher(text);
    if (!change.matches()) {
      throw new IllegalArgumentException("expected a reason, file:, tests: and hunks in: " + text);
    }
    String reason = change.group(1).replaceAll("(?m)^#", "").strip().replaceAll("\\s+", " ");
    List<Hunk> hunks =
        HUNK.matcher(change.group(4))
            .results()
            .map(hunk -> new Hunk(hunk.group(1).strip(), parsePieces(hunk.group(2))))
            .toList();
    return new TestChange(version, reason, change.group(2), change.group(3), hunks);
  }

  private static List<Piece> parsePieces(String lines) {
    return PIECE
        .matcher(lines)
        .results()
        .map(it -> new Piece(without('+', it.group()), without('-', it.group())))
        .toList();
  }

  private static String without(char mark, String lines) {
    return lines.replaceAll("(?m)^(?:[" + mark + "].*\n|.)", "");
  }

  /** The file's earlier text, or empty if the code that this change touches has been edited. */
  Optional<String> undo(String text) {
    Optional<String> earlier = Optional.of(text);
    for (Hunk hunk : hunks) {
      earlier = earlier.flatMap(it -> undo(hunk, it));
    }
    return earlier;
  }

  private Optional<String> undo(Hunk hunk, String text) {
    List<Token> tokens = Token.split(text);
    int[] places = find(hunk, Piece::today, tokens);
    if (places.length != 1) {
      boolean isUndone = places.length == 0 && find(hunk, Piece::earlier, tokens).length == 1;
      return Optional.of(text).filter(_ -> isUndone);
    }
    StringBuilder earlier = new StringBuilder(text);
    int to = places[0] + words(hunk, Piece::today).size();
    for (Piece piece : hunk.pieces.reversed()) {
      int from = to - Token.split(piece.today).size();
      if (from == to) {
        earlier.insert(tokens.get(to - 1).end(), "\n" + code(piece.earlier));
      } else if (!piece.earlier.equals(piece.today)) {
        earlier.replace(tokens.get(from).start(), tokens.get(to - 1).end(), code(piece.earlier));
      }
      to = from;
    }
    for (Piece piece : hunk.pieces) {
      IMPORT
          .matcher(piece.earlier)
          .results()
          .forEach(it -> earlier.insert(endOfPackage(tokens), "\n" + it.group()));
    }
    return Optional.of(earlier.toString());
  }

  private static int endOfPackage(List<Token> tokens) {
    return tokens.stream().filter(it -> it.text().equals(";")).findFirst().orElseThrow().end();
  }

  /** Drops any comments around the lines, which could swallow the code next to them. */
  private String code(String lines) {
    List<Token> tokens = Token.split(lines);
    return tokens.isEmpty()
        ? ""
        : lines.substring(tokens.getFirst().start(), tokens.getLast().end());
  }

  private List<String> words(Hunk hunk, Function<Piece, String> side) {
    List<Token> tokens = new ArrayList<>();
    hunk.pieces.forEach(piece -> tokens.addAll(Token.split(side.apply(piece))));
    return tokens.stream().map(Token::text).toList();
  }

  /** Where one side of a hunk starts. If its test has been renamed, it may be anywhere. */
  private int[] find(Hunk hunk, Function<Piece, String> side, List<Token> tokens) {
    List<String> all = tokens.stream().map(Token::text).toList();
    List<String> wanted = words(hunk, side);
    int test = Collections.indexOfSubList(all, List.of("void", hunk.test));
    return IntStream.rangeClosed(test + 1, all.size() - wanted.size())
        .takeWhile(start -> test < 0 || !all.get(start).equals("void"))
        .filter(start -> all.subList(start, start + wanted.size()).equals(wanted))
        .toArray();
  }
}
