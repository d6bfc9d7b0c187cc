package shardkv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class ShardConfigTest {

  /**
   * Each line maps the 12 shards to groups, as groups 2 to 9 join in turn and then leave in turn.
   */
  private static final String EXPECTED_ASSIGNMENTS =
      """
      2 2 2 2 2 2 1 1 1 1 1 1
      3 3 2 2 2 2 3 3 1 1 1 1
      4 3 4 2 2 2 3 3 4 1 1 1
      4 3 4 5 2 2 3 3 4 5 1 1
      6 6 4 5 2 2 3 3 4 5 1 1
      6 6 4 5 2 2 3 3 4 5 7 1
      6 6 4 5 8 2 3 3 4 5 7 1
      6 6 4 5 8 2 9 3 4 5 7 1
      6 6 4 5 8 1 9 3 4 5 7 1
      6 6 4 5 8 1 9 7 4 5 7 1
      6 6 8 5 8 1 9 7 9 5 7 1
      6 6 8 1 8 1 9 7 9 6 7 1
      7 8 8 1 8 1 9 7 9 9 7 1
      1 8 8 1 8 1 9 8 9 9 9 1
      1 1 9 1 1 1 9 9 9 9 9 1
      1 1 1 1 1 1 1 1 1 1 1 1
      """;

  private static final ShardConfig FIRST = ShardConfig.EMPTY.join(1, List.of("server-1-0"));

  @Test
  void shardsMoveAsInTheCourse() {
    List<List<Integer>> expected =
        EXPECTED_ASSIGNMENTS
            .lines()
            .map(line -> Arrays.stream(line.split(" ")).map(Integer::valueOf).toList())
            .toList();
    List<List<Integer>> actual = new ArrayList<>();
    ShardConfig config = FIRST;
    for (int group = 2; group <= 9; group++) {
      config = config.join(group, List.of("server-%d-0".formatted(group)));
      actual.add(config.shards());
    }
    for (int group = 2; group <= 9; group++) {
      config = config.leave(group);
      actual.add(config.shards());
    }
    assertThat(actual).isEqualTo(expected);
    assertThat(config.num()).isEqualTo(17);
  }

  @Test
  void keysMapToShardsAsInTheCourse() {
    assertThat(List.of("", "a", "k", "l0", "\u00e9", "k0", "k2", "k57"))
        .extracting(ShardConfig::shardOf)
        .containsExactly(1, 4, 6, 9, 9, 10, 0, 6);
  }

  @Test
  void roundTripsThroughText() {
    ShardConfig config = FIRST.join(7, List.of("a", "b"));
    assertThat(ShardConfig.ofText(config.toText())).isEqualTo(config);
    assertThat(ShardConfig.ofText(ShardConfig.EMPTY.toText())).isEqualTo(ShardConfig.EMPTY);
  }

  @Test
  void shardsAreUnassignedWithoutGroups() {
    assertThat(FIRST.leave(1).shards()).containsOnly(ShardConfig.NOBODY);
  }

  @Test
  void rejectsInvalidJoinsAndLeaves() {
    assertThatThrownBy(() -> FIRST.join(1, List.of("other"))).hasMessageContaining("group 1");
    assertThatThrownBy(() -> FIRST.join(2, List.of("server-1-0")))
        .hasMessageContaining("groups 1 and 2");
    assertThatThrownBy(() -> FIRST.leave(2)).hasMessageContaining("no group 2");
  }
}
