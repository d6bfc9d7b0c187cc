package labkit.simulator.slicing;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.constant.ClassDesc;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@link Clue}s that need no run. Among them, a rare word that an identifier shares with the
 * report counts, as in a search engine. Code with other names gets none of those, and no penalty.
 */
final class CodeClues {

  private static final Pattern WORD =
      Pattern.compile("[A-Z]?[a-z]{3,}|[A-Z][a-z]{2}|[A-Z]{3,}(?![a-z])");
  private static final Pattern ENDING = Pattern.compile("(?<=...)(ing|ed|es|e|s|y|ies|ied|er)$");
  private static final int MAX_STEM_LENGTH = 6;
  private static final Set<String> FILLERS =
      Set.of(
          "and", "but", "for", "has", "init", "its", "not", "test", "that", "the", "was", "with");

  private final Hints hints;
  private final Set<String> failureWords;
  private final Set<String> testWords;

  private final Map<Site, Set<String>> wordsBySite = new HashMap<>();
  private final Map<String, Set<String>> methodsByWord = new HashMap<>();
  private final Set<String> methodNames = new HashSet<>();
  private final Set<Site> computing = new HashSet<>();
  private final Set<Site> iterating = new HashSet<>();
  private final Set<String> withUnusedParameter = new HashSet<>();

  CodeClues(Program program, Hints hints) {
    this.hints = hints;
    failureWords = stemsOf(hints.failure());
    testWords = stemsOf(hints.test());
    program.methods.stream().filter(method -> !method.sites.isEmpty()).forEach(this::read);
  }

  static Set<String> stemsOf(String text) {
    return WORD.matcher(text)
        .results()
        .map(word -> ENDING.matcher(word.group().toLowerCase(Locale.ROOT)).replaceFirst(""))
        .map(stem -> stem.substring(0, Math.min(stem.length(), MAX_STEM_LENGTH)))
        .filter(stem -> !FILLERS.contains(stem))
        .collect(Collectors.toSet());
  }

  private static Set<String> stemsOfName(Method method) {
    return stemsOf(method.sourceName.replaceFirst(".*[./]", ""));
  }

  private void read(Method method) {
    Set<Integer> loaded = new HashSet<>();
    int count = 0;
    int index = 0;
    for (CodeElement element : method.model.code().orElseThrow()) {
      if (element instanceof Instruction instruction) {
        boolean isNextSite =
            index + 1 < method.sites.size() && method.sites.get(index + 1).start == count;
        index += isNextSite ? 1 : 0;
        count++;
        read(method.sites.get(index), instruction);
        if (instruction instanceof LoadInstruction load) {
          loaded.add(load.slot());
        }
      }
    }
    methodNames.add(method.sourceName);
    index(stemsOfName(method), method);
    int slot = method.isStatic ? 0 : 1;
    for (ClassDesc type : method.model.methodTypeSymbol().parameterList()) {
      if (!loaded.contains(slot) && !method.name.contains("$") && !method.isGenerated()) {
        withUnusedParameter.add(method.sourceName);
      }
      slot += TypeKind.from(type).slotSize();
    }
  }

  private void read(Site site, Instruction instruction) {
    switch (instruction) {
      case FieldInstruction field -> addIdentifier(site, field.name().stringValue());
      case InvokeInstruction call when call.owner().name().equalsString("java/lang/Math") ->
          computing.add(site);
      case InvokeInstruction call when call.name().equalsString("hasNext") -> iterating.add(site);
      case InvokeInstruction call when !call.owner().asInternalName().startsWith("java/") ->
          addIdentifier(site, call.name().stringValue());
      case OperatorInstruction operator when operator.opcode() != Opcode.ARRAYLENGTH ->
          computing.add(site);
      default -> {}
    }
  }

  private void addIdentifier(Site site, String identifier) {
    Set<String> stems = stemsOf(identifier);
    wordsBySite.computeIfAbsent(site, _ -> new HashSet<>()).addAll(stems);
    index(stems, site.method);
  }

  private void index(Set<String> stems, Method method) {
    stems.forEach(
        stem -> methodsByWord.computeIfAbsent(stem, _ -> new HashSet<>()).add(method.sourceName));
  }

  Map<Clue, Double> of(Site site) {
    Method method = site.method;
    Set<String> name = stemsOfName(method);
    Set<String> identifiers = wordsBySite.getOrDefault(site, Set.of());
    Map<Clue, Double> clues = new EnumMap<>(Clue.class);
    clues.put(Clue.METHOD_MATCHES_FAILURE, Math.min(1, overlap(name, failureWords)));
    clues.put(Clue.LINE_MATCHES_FAILURE, Math.min(1, overlap(identifiers, failureWords)));
    clues.put(
        Clue.MATCHES_TEST_NAME,
        Math.min(1, overlap(name, testWords) + overlap(identifiers, testWords) / 2));
    Stream.of(
            Map.entry(Clue.IN_SUSPECTED_LAYER, hints.layer().test(method.owner.replace('/', '.'))),
            Map.entry(Clue.TESTS, site.isBranch() && !iterating.contains(site)),
            Map.entry(Clue.COMPUTES, computing.contains(site)),
            Map.entry(
                Clue.IN_METHOD_WITH_UNUSED_PARAMETER,
                withUnusedParameter.contains(method.sourceName)))
        .filter(Map.Entry::getValue)
        .forEach(holds -> clues.put(holds.getKey(), 1.0));
    return clues;
  }

  /** A word that only one method uses counts 1, and one that all of them use counts 0. */
  private double overlap(Collection<String> stems, Set<String> wanted) {
    double total = Math.log(Math.max(2, methodNames.size()));
    return stems.stream()
        .filter(wanted::contains)
        .mapToDouble(
            stem -> 1 - Math.log(methodsByWord.getOrDefault(stem, methodNames).size()) / total)
        .sum();
  }
}
