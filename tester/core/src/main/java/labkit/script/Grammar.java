package labkit.script;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.text.similarity.LevenshteinDistance;

/**
 * The kinds of line that a lab's scripts may contain.
 *
 * @param lab the lab's name in error messages; empty for all labs together
 */
public record Grammar(String lab, List<Syntax> all) {

  public static final Grammar ALL_LABS = new Grammar("", Syntax.ALL);

  private static final int DEFAULT_SERVERS = 3;
  private static final LevenshteinDistance DISTANCE = LevenshteinDistance.getDefaultInstance();

  public Grammar {
    all = List.copyOf(all);
  }

  /** The lines whose actions a lab's script test supports. */
  public static Grammar of(String lab, Predicate<Action> isSupported) {
    boolean isReplicated = isSupported.test(new Action.Servers(1));
    return new Grammar(
        lab,
        Syntax.ALL.stream()
            .filter(syntax -> isSupported.test(syntax.exampleAction()))
            .map(syntax -> isReplicated ? syntax : syntax.withClientExample())
            .toList());
  }

  /** The forms that begin with one verb, spelled with another. */
  Grammar withVerb(String verb, String other) {
    return new Grammar(
        lab,
        all.stream()
            .filter(syntax -> syntax.verb().equals(verb))
            .map(syntax ->
                new Syntax(
                    other + syntax.form().substring(verb.length()),
                    other + syntax.example().substring(verb.length()),
                    syntax.parser()))
            .toList());
  }

  /** The number of servers if the script does not set it. */
  int defaultServers() {
    boolean isConfigurable =
        all.stream().anyMatch(syntax -> syntax.exampleAction() instanceof Action.Servers);
    return isConfigurable ? DEFAULT_SERVERS : 1;
  }

  /** Parses a line that has been split into words. */
  Action parse(List<String> words, int servers, int groups) throws ScriptException {
    for (String word : words) {
      if (word.startsWith("\"")) { // reserved for a later format
        throw new ScriptException(
            "remove the quotes at " + word + "...; arguments cannot be quoted or contain spaces");
      }
    }
    for (Syntax syntax : all) {
      if (syntax.matches(words)) {
        return syntax
            .parser()
            .parse(new ArgumentReader(syntax.argumentsIn(words), servers, groups));
      }
    }
    for (Syntax syntax : Syntax.ALL) {
      if (syntax.matches(words)) {
        throw new ScriptException(
            "scripts for %s do not support '%s'".formatted(lab, syntax.form()));
      }
    }
    String verb = words.getFirst();
    List<Syntax> similar = all.stream().filter(it -> it.verb().equals(verb)).toList();
    if (!similar.isEmpty()) {
      throw new ScriptException(
          "cannot parse '%s'; expected something like %s"
              .formatted(String.join(" ", words), examples(similar)));
    }
    throw new ScriptException("unknown command '%s'; %s".formatted(verb, suggestion(verb)));
  }

  private static String examples(Collection<Syntax> candidates) {
    return candidates.stream()
        .map(syntax -> "'" + syntax.example() + "'")
        .collect(Collectors.joining(" or "));
  }

  private String suggestion(String verb) {
    ToIntFunction<String> distance = known -> DISTANCE.apply(verb.toLowerCase(Locale.ROOT), known);
    return Stream.concat(all.stream().map(Syntax::verb), Stream.of(LineReader.AWAIT))
        .filter(known -> distance.applyAsInt(known) <= 2)
        .min(Comparator.comparingInt(distance))
        .map("did you mean '%s'?"::formatted)
        .orElseGet(() ->
            "a line must start with one of: "
                + all.stream().map(Syntax::verb).distinct().collect(Collectors.joining(", ")));
  }
}
