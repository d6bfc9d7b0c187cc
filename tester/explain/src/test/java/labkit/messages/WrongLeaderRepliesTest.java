package labkit.messages;

import static org.assertj.core.api.Assertions.assertThat;

import labkit.events.MessageJson;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WrongLeaderRepliesTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'err':'ErrWrongLeader'}",
        "{'value':'','version':0,'err':'ErrWrongLeader'}",
        "{'Err':'WRONG_LEADER'}",
        "{'error':'not the leader: try 2'}",
        "{'status':'NOT_LEADER'}",
        "{'code':'wrong-leader'}",
        "{'wrongLeader':true,'err':''}",
        "{'wrong_leader':true,'err':'OK'}",
        "{'isLeader':false}",
        "{'NotLeader':{'hint':2}}",
        "{'err':{'kind':'ErrWrongLeader'}}",
        "{'reply':{'err':'ErrWrongLeader'}}",
        "{'outcome':'ErrWrongLeader'}",
        "'ErrWrongLeader'",
      })
  void recognizesWrongLeaderReplies(String json) {
    assertThat(WrongLeaderReplies.matches(MessageFields.of(SyntheticRun.json(json)))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "[]",
        "",
        "null",
        "{'err':'OK'}",
        "{'err':'ErrNoKey'}",
        "{'err':'OK','value':'ErrWrongLeader'}",
        "{'value':'wrongleader'}",
        "{'key':'not the leader'}",
        "{'val':'wrongleader','err':'OK'}",
        "{'err':'OK','got':{'text':'wrong leader'}}",
        "{'wrongLeader':false,'err':'OK'}",
        "{'wrongLeader':null}",
        "{'isLeader':true}",
        "{'leader':2}",
        "{'value':{'err':'ErrWrongLeader'}}",
        "{'values':['ErrWrongLeader']}",
        "'OK'",
      })
  void rejectsOtherReplies(String json) {
    assertThat(WrongLeaderReplies.matches(MessageFields.of(SyntheticRun.json(json)))).isFalse();
  }

  // The error field comes after the value and is truncated, so the operation may have run.
  @Test
  void ignoresATruncatedValue() {
    MessageJson cut =
        SyntheticRun.json("{'value':'" + "wrongleader".repeat(1000) + "','err':'OK'}");
    assertThat(cut.isTruncated()).isTrue();
    assertThat(WrongLeaderReplies.matches(MessageFields.of(cut))).isFalse();
  }
}
