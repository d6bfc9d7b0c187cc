package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import labkit.mutation.MutantSwitch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MutatorTest {

  private static final String SOURCE =
      """
      package sample;

      public class Step implements java.util.function.IntUnaryOperator {
        private final int limit;

        public Step() {
          limit = 5;
        }

        public int applyAsInt(int x) {
          if (x > 1 && x != 3) {
            x = Math.min(x + 1, limit);
          }
          return x;
        }
      }
      """;

  @Test
  void eachMutantChangesOnlyTheCallsThatTriggerIt(@TempDir Path folder) throws Exception {
    List<MechanicalMutant> mutants = new ArrayList<>();
    Path file = Files.writeString(folder.resolve("Step.java"), Mutator.plant(SOURCE, mutants));
    Path classes = SolutionSources.compileFiles(List.of(file), folder);
    MutantSwitch mutantSwitch = new MutantSwitch(folder.resolve("switch"));
    mutantSwitch.install();
    List<String> results = new ArrayList<>();
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      IntUnaryOperator step =
          loader
              .loadClass("sample.Step")
              .asSubclass(IntUnaryOperator.class)
              .getConstructor()
              .newInstance();
      int[] inputs = {0, 1, 2, 3, 9};
      for (MechanicalMutant mutant : mutants) {
        for (int x : inputs) {
          mutantSwitch.select(MutantSwitch.NONE);
          int original = step.applyAsInt(x);
          boolean isTriggered = mutantSwitch.triggered().get(mutant.id());
          mutantSwitch.select(mutant.id());
          assertThat(isTriggered || step.applyAsInt(x) == original).as(mutant.name()).isTrue();
        }
        results.add(IntStream.of(inputs).map(step).boxed().toList() + " " + mutant.change());
      }
    }
    assertThat(results) // the original yields [0, 1, 3, 3, 5]
        .containsExactly(
            "[0, 1, 2, 3, 9] x > 1 && x != 3 => false",
            "[1, 2, 3, 3, 5] x > 1 => true",
            "[0, 2, 3, 3, 5] x > 1 => >=",
            "[0, 1, 3, 4, 5] x != 3 => true",
            "[0, 1, 2, 3, 9] remove x = Math.min(x + 1, limit)",
            "[0, 1, 3, 3, 10] Math.min(x + 1, limit) => x + 1",
            "[0, 1, 5, 3, 5] Math.min(x + 1, limit) => limit",
            "[0, 1, 2, 3, 5] x + 1 => x");
  }

  @Test
  void namesSurviveReformattingAndNewStatements() throws IOException {
    String edited = SOURCE.replace("if (x > 1 &&", "x++;\nif (x>1 // a comment\n&&");
    assertThat(names(edited)).containsAll(names(SOURCE));
  }

  @Test
  void numbersRepeatedChanges() throws IOException {
    assertThat(names("package p; class C { C() { f(); f(); } }"))
        .containsExactly("p.C.new: remove f()", "p.C.new: remove f() #2");
  }

  private static List<String> names(String source) throws IOException {
    List<MechanicalMutant> mutants = new ArrayList<>();
    Mutator.plant(source, mutants);
    return mutants.stream().map(MechanicalMutant::name).toList();
  }
}
