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
 * What a line of a script can say in a lab.
 *
 * @param lab by which messages call it; empty for all labs together
 */
public record Forms(String lab, List<Syntax> all) {

  /** Those of all labs. */
  public static final Forms OF_ALL_LABS = new Forms("", Syntax.ALL);

  private static final int USUAL_SERVERS = 3;
  private static final LevenshteinDistance DISTANCE = LevenshteinDistance.getDefaultInstance();

  public Forms {
    all = List.copyOf(all);
  }

  /**
   * Those of a lab.
   *
   * @param isKnown whether its test carries out an action
   */
  public static Forms of(String lab, Predicate<Action> isKnown) {
    boolean haveRaft = isKnown.test(new Action.Servers(1));
    return new Forms(
        lab,
        Syntax.ALL.stream()
            .filter(syntax -> isKnown.test(syntax.action()))
            .map(syntax -> haveRaft ? syntax : syntax.withClient())
            .toList());
  }

  /** The forms that begin with one verb, spelled with another. */
  Forms withVerb(String verb, String other) {
    return new Forms(
        lab,
        all.stream()
            .filter(syntax -> syntax.verb().equals(verb))
            .map(syntax ->
                new Syntax(
                    other + syntax.form().substring(verb.length()),
                    other + syntax.example().substring(verb.length()),
                    syntax.maker()))
            .toList());
  }

  /** How many servers there are if no line says it. */
  int servers() {
    boolean canBeSaid = all.stream().anyMatch(syntax -> syntax.action() instanceof Action.Servers);
    return canBeSaid ? USUAL_SERVERS : 1;
  }

  /** Reads the words of a line. */
  Action action(List<String> words, int servers, int groups) throws ScriptException {
    for (String word : words) {
      if (word.startsWith("\"")) { // a later format may give them a meaning
        throw new ScriptException("arguments cannot be quoted or contain spaces: " + word);
      }
    }
    for (Syntax syntax : all) {
      if (syntax.fits(words)) {
        return syntax.maker().make(new LineValues(syntax.valuesOf(words), servers, groups));
      }
    }
    for (Syntax syntax : Syntax.ALL) {
      if (syntax.fits(words)) {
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
    throw new ScriptException("unknown command '%s'; %s".formatted(verb, advice(verb)));
  }

  private static String examples(Collection<Syntax> some) {
    return some.stream()
        .map(syntax -> "'" + syntax.example() + "'")
        .collect(Collectors.joining(" or "));
  }

  private String advice(String verb) {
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
