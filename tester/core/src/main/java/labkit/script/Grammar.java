package labkit.script;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.text.similarity.LevenshteinDistance;

/**
 * The kinds of line that a lab's scenario scripts may contain.
 *
 * @param lab the lab's name in error messages; empty for {@link #ALL_LABS}
 * @param syntaxes the syntax of each kind of line
 */
public record Grammar(String lab, List<Syntax> syntaxes) {

  public static final Grammar ALL_LABS = new Grammar("", Syntax.ALL);

  /** Clients are C0 to C9. */
  public static final int MAX_CLIENTS = 10;

  static final int DEFAULT_SERVERS = 3;
  private static final LevenshteinDistance DISTANCE = LevenshteinDistance.getDefaultInstance();

  public Grammar {
    syntaxes = List.copyOf(syntaxes);
  }

  /** Creates a lab's grammar from the actions that its script test supports. */
  public static Grammar of(String lab, Predicate<Action> isSupported) {
    boolean isReplicated = isSupported.test(new Action.Servers(1));
    return new Grammar(
        lab,
        Syntax.ALL.stream()
            .filter(syntax -> isSupported.test(syntax.exampleAction()))
            .map(syntax -> isReplicated ? syntax : syntax.withClientExample())
            .toList());
  }

  /** Keeps the lines that start with one verb, and renames it: "expect ..." gives "await ...". */
  Grammar linesWithVerbRenamed(String verb, String newVerb) {
    return new Grammar(
        lab,
        syntaxes.stream()
            .filter(syntax -> syntax.verb().equals(verb))
            .map(syntax ->
                new Syntax(
                    newVerb + syntax.form().substring(verb.length()),
                    newVerb + syntax.example().substring(verb.length()),
                    syntax.parser()))
            .toList());
  }

  /** The number of servers if the script does not set it; 1 in a lab whose scripts cannot. */
  int defaultServers() {
    boolean isConfigurable =
        syntaxes.stream().anyMatch(syntax -> syntax.exampleAction() instanceof Action.Servers);
    return isConfigurable ? DEFAULT_SERVERS : 1;
  }

  Action parse(List<String> words, int serverCount, int groupCount) throws ScriptException {
    for (String word : words) {
      if (word.startsWith("\"")) { // quotes are reserved for a future script format
        throw new ScriptException("remove the quotation marks; an argument must be a single word");
      }
    }
    for (Syntax syntax : syntaxes) {
      if (syntax.matches(words)) {
        return syntax.parse(words, serverCount, groupCount);
      }
    }
    for (Syntax syntax : Syntax.ALL) {
      if (syntax.matches(words)) {
        throw new ScriptException(
            "scripts for %s do not support '%s'".formatted(lab, syntax.form()));
      }
    }
    String verb = words.getFirst();
    List<String> examples =
        syntaxes.stream().filter(it -> it.verb().equals(verb)).map(Syntax::example).toList();
    if (!examples.isEmpty()) {
      throw new ScriptException(
          "cannot parse '%s'; expected something like '%s'"
              .formatted(String.join(" ", words), String.join("' or '", examples)));
    }
    throw new ScriptException("unknown command '%s'; %s".formatted(verb, suggestion(verb)));
  }

  private String suggestion(String verb) {
    ToIntFunction<String> distance = known -> DISTANCE.apply(verb.toLowerCase(Locale.ROOT), known);
    return Stream.concat(syntaxes.stream().map(Syntax::verb), Stream.of(LineReader.AWAIT))
        // Suggest only a verb that is at most two edits away.
        .filter(known -> distance.applyAsInt(known) <= 2)
        .min(Comparator.comparingInt(distance))
        .map("did you mean '%s'?"::formatted)
        .orElseGet(() ->
            "a line must start with one of: "
                + syntaxes.stream().map(Syntax::verb).distinct().collect(Collectors.joining(", ")));
  }
}
