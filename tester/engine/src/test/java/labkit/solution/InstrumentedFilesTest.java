package labkit.solution;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which files {@link TaskInstrumenter} rewrites, with the path separators of Unix and Windows. */
class InstrumentedFilesTest {

  private static boolean isInstrumented(String path, char separator) {
    return TaskInstrumenter.isSolutionClass(path.replace('/', separator), separator);
  }

  @ParameterizedTest
  @ValueSource(chars = {'/', '\\'})
  void instrumentsTheSolutionsClasses(char separator) {
    assertThat(isInstrumented("raft/MyLog.class", separator)).isTrue();
    assertThat(isInstrumented("raft/storage/MyLog$1.class", separator)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(chars = {'/', '\\'})
  void skipsTheKitsClassesAndTheLabsTests(char separator) {
    assertThat(isInstrumented("raft/Persister.class", separator)).isFalse();
    assertThat(isInstrumented("raft/RaftTest.class", separator)).isFalse();
    assertThat(isInstrumented("raft/RaftTest$1.class", separator)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(chars = {'/', '\\'})
  void skipsFilesThatAreNotClasses(char separator) {
    assertThat(isInstrumented("raft/notes.txt", separator)).isFalse();
  }
}
