package labkit.handout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.grader.grades.TestList;
import labkit.solution.PrivateTests;

/**
 * Decides which tests and files of tests stay out of a handout: those that this checkout withholds,
 * and those that any earlier update did.
 */
record WithheldNames(
    ProjectLayout project,
    CoursePlans plans,
    HandoutRequest request,
    Course published,
    Optional<ChosenPlan> chosen) {

  /** Returns the value of {@link Course#withheld}. */
  Set<String> decide(Consumer<String> note) throws IOException {
    Optional<Path> chosenFile = chosen.flatMap(ChosenPlan::file);
    Map<String, Path> sources = plans.withheld(chosenFile);
    sources.forEach((test, file) -> {
      boolean isKnown = !published.assignments().isEmpty() && published.withheld().contains(test);
      if (!chosenFile.equals(Optional.of(file)) && !isKnown) {
        note.accept("%s is left out, because %s withholds it".formatted(test, file));
      }
    });
    for (Path file : new PrivateTests(project).files()) {
      sources.put(file.toString(), project.buildFile("lab-tests"));
    }
    Set<String> withheld = new TreeSet<>(published.withheld());
    for (String name : request.releasedSecrets()) {
      if (sources.containsKey(name)) {
        throw new UsageException(
            "OVERRIDE: %s still withholds %s; change that first"
                .formatted(sources.get(name), name));
      }
      if (!withheld.remove(name) && !withheld.remove(SecretNames.mask(name))) {
        throw new UsageException(
            "OVERRIDE: the course does not withhold %s; name a withheld test, or kit, plan, given or intro"
                .formatted(name));
      }
    }
    if (withheld.stream().anyMatch(SecretNames::isMask)) {
      throw new UsageException(
          "the course withholds a test that this kit lacks; get the kit that was last published. If you have renamed or deleted the test, withhold any new name, and add OVERRIDE=OLD_NAME");
    }
    if (chosenFile.isPresent()) {
      chosen
          .orElseThrow()
          .plan()
          .tests()
          .map(test -> TestList.methodName(test.name()))
          .filter(test -> withheld.contains(test) && !sources.containsKey(test))
          .forEach(test ->
              note.accept(
                  "%s stays withheld, although no plan here says so; OVERRIDE=%1$s publishes it"
                      .formatted(test)));
    }
    withheld.addAll(sources.keySet());
    return withheld;
  }
}
