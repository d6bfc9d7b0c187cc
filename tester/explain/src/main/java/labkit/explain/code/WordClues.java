package labkit.explain.code;

import java.lang.classfile.Instruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LocalVariable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link Clue}s that come from the words which identifiers share with the report. Rare words
 * count most, as in a search engine. Code with other names gets none of these, and no penalty.
 */
final class WordClues {

  private static final Pattern WORD =
      Pattern.compile("[A-Z]?[a-z]{3,}|[A-Z][a-z]{2}|[A-Z]{3,}(?![a-z])");
  private static final Pattern ENDING = Pattern.compile("(?<=...)(ing|ed|es|e|s|y|ies|ied|er)$");
  private static final int MAX_STEM_LENGTH = 6;
  private static final Set<String> FILLERS =
      Set.of(
          "and", "but", "for", "has", "init", "its", "not", "test", "that", "the", "was", "with");

  /** In a descriptor: a JDK class, or the package of any other. */
  private static final Pattern NOT_A_SIMPLE_NAME = Pattern.compile("Ljava/[^;]*;|L[a-z/]*/");

  private final Set<String> failureWords;
  private final Set<String> testWords;

  /** By {@link Method#sourceName}. */
  private final Map<String, Set<String>> wordsByMethod = new HashMap<>();

  private final Map<String, Integer> methodCountsByWord = new HashMap<>();

  WordClues(Program program, Investigation.Question question) {
    failureWords = stemsOf(question.message());
    testWords = stemsOf(question.test());
    for (Method method : program.methods) {
      if (!method.sites.isEmpty()) {
        wordsByMethod
            .computeIfAbsent(method.sourceName, _ -> new HashSet<>())
            .addAll(stemsOf(identifiersOf(method)));
      }
    }
    wordsByMethod.values().stream()
        .flatMap(Set::stream)
        .forEach(word -> methodCountsByWord.merge(word, 1, Integer::sum));
  }

  private static Set<String> stemsOf(String text) {
    return WORD.matcher(text)
        .results()
        .map(word -> ENDING.matcher(word.group().toLowerCase(Locale.ROOT)).replaceFirst(""))
        .map(stem -> stem.substring(0, Math.min(stem.length(), MAX_STEM_LENGTH)))
        .filter(stem -> !FILLERS.contains(stem))
        .collect(Collectors.toSet());
  }

  /** Its own name, the types in its signature, and everything that its body names. */
  private static String identifiersOf(Method method) {
    String signature = method.model.methodType().stringValue();
    Stream<String> body =
        method
            .model
            .code()
            .orElseThrow()
            .elementStream()
            .map(element ->
                switch (element) {
                  case LocalVariable local -> local.name().stringValue();
                  case InvokeInstruction call when !isToJdk(call) ->
                      call.name() + " " + withoutPackage(call.owner().asInternalName());
                  case Instruction instruction -> identifierOf(instruction);
                  default -> "";
                });
    return Stream.concat(
            Stream.of(
                withoutPackage(method.sourceName),
                NOT_A_SIMPLE_NAME.matcher(signature).replaceAll(" ")),
            body)
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private static String identifierOf(Instruction instruction) {
    return switch (instruction) {
      case FieldInstruction field -> field.name().stringValue();
      case InvokeInstruction call when !isToJdk(call) -> call.name().stringValue();
      default -> "";
    };
  }

  private static boolean isToJdk(InvokeInstruction call) {
    return call.owner().asInternalName().startsWith("java/");
  }

  private static String withoutPackage(String name) {
    return name.substring(name.lastIndexOf('/') + 1);
  }

  Map<Clue, Double> of(Site site) {
    Method method = site.method;
    Set<String> name = stemsOf(method.sourceName.replaceFirst(".*[./]", ""));
    Set<String> body = wordsByMethod.getOrDefault(method.sourceName, Set.of());
    Set<String> line =
        stemsOf(site.code.stream().map(WordClues::identifierOf).collect(Collectors.joining(" ")));
    return Map.of(
        Clue.METHOD_MATCHES_FAILURE,
        Math.min(1, overlap(name, failureWords)),
        Clue.BODY_MATCHES_FAILURE,
        Math.log1p(overlap(body, failureWords)),
        Clue.MATCHES_TEST_NAME,
        Math.min(1, overlap(name, testWords) + overlap(line, testWords) / 2));
  }

  /** A word that only one method uses counts 1, and one that all of them use counts 0. */
  private double overlap(Set<String> words, Set<String> wanted) {
    double all = Math.log(Math.max(2, wordsByMethod.size()));
    return words.stream()
        .filter(wanted::contains)
        .mapToDouble(word -> 1 - Math.log(methodCountsByWord.getOrDefault(word, 1)) / all)
        .sum();
  }
}
