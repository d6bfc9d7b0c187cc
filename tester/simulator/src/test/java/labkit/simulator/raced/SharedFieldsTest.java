package labkit.simulator.raced;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import labkit.simulator.Simulation;
import labkit.simulator.SimulationOptions;
import labkit.simulator.fields.RunningThread;
import labkit.simulator.fields.SharedFields;
import labkit.simulator.fields.SolutionOutline;
import labkit.simulator.hooks.StaticFieldHooks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import simulated.races.StaticFields;

@Tag("long")
@Tag("raced")
class SharedFieldsTest {

  private static final RunningThread S0 = new RunningThread(1, OptionalInt.of(0), "first host");
  private static final RunningThread S1 = new RunningThread(2, OptionalInt.of(1), "second host");
  private static final RunningThread CLIENT = new RunningThread(3, OptionalInt.empty(), null);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "COUNTER",
        "MAP",
        "WRAPPED",
        "MAILBOX",
        "ARRAY",
        "NESTED",
        "SINGLETON",
        "primitive"
      })
  void findsAFieldThatChangesAndHasTwoUsers(String field) {
    assertThat(notes(field, S0, S1))
        .singleElement()
        .asString()
        .contains("." + field + " (StaticFields.java:", "S0 and S1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TABLE", "LOOKUP", "CYCLE", "RANDOM", "isDebugging", "services"})
  void ignoresConstantsAndServices(String field) {
    assertThat(notes(field, S0, S1)).isEmpty();
  }

  @Test
  void ignoresAFieldOfOneServersThreads() {
    assertThat(notes("COUNTER", S0, new RunningThread(4, S0.server(), S0.host()))).isEmpty();
  }

  @Test
  void namesTheUsers() {
    RunningThread restarted = new RunningThread(4, S0.server(), "third host");
    RunningThread otherClient = new RunningThread(5, OptionalInt.empty(), null);

    assertThat(notes("COUNTER", S0, restarted).getFirst())
        .contains("S0 before and after a restart");
    assertThat(notes("COUNTER", CLIENT, otherClient).getFirst()).contains("two of the test's");
    assertThat(notes("COUNTER", CLIENT, S0).getFirst()).contains("S0 and one of the test's");
    assertThat(notes("COUNTER", CLIENT, S0, S1).getFirst()).contains("S0 and S1");
  }

  /** Uses the field once as each of these, and checks that watching it does not change the run. */
  private static List<String> notes(String field, RunningThread... users) {
    Programs.prepare();
    List<String> classes =
        Stream.of(StaticFields.class.getNestMembers())
            .map(type -> type.getName().replace('.', '/'))
            .toList();
    AtomicInteger turn = new AtomicInteger();
    SharedFields fields = new SharedFields(new SolutionOutline(classes), () -> users[turn.get()]);
    Simulation.Body uses =
        () -> {
          for (int i = 0; i < users.length; i++) {
            turn.set(i);
            StaticFields.use(field, i);
          }
        };
    Simulation.Outcome watched =
        Simulation.run(
            1,
            SimulationOptions.DEFAULT,
            () -> {
              StaticFieldHooks.setStaticFieldListener(fields);
              uses.run();
            });
    List<String> notes = fields.notes();
    assertThat(watched.failure()).isNull();
    assertThat(watched.hash()).isEqualTo(Simulation.run(1, SimulationOptions.DEFAULT, uses).hash());
    return notes;
  }
}
