package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The mount that holds a folder decides whether its locks reach other nodes. */
class SharedLocksTest {

  private static final List<String> MOUNTS =
      List.of(
          "/dev/sda1 / ext4 rw 0 0",
          "files:/home /home nfs rw,local_lock=all 0 0",
          "files:/prof /home/my\\040prof nfs4 rw,local_lock=none 0 0",
          "mds:/fs /scratch lustre rw,flock 0 0",
          "mds:/fs /scratch lustre rw,localflock 0 0");

  @ParameterizedTest
  @CsvSource({
    "/home/ta/marks, local_lock=all",
    "/home/my prof/marks,",
    "/homework,",
    "/scratch, localflock"
  })
  void findsAnOptionThatKeepsLocksLocal(String folder, @Nullable String option) {
    assertThat(SharedLocks.findLocalOption(folder, MOUNTS)).isEqualTo(Optional.ofNullable(option));
  }
}
