package labkit.messages;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.MessageJson;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RaftMessageTest {

  private static final String ENTRY = "{'term':7,'command':{'Op':{'id':4,'command':'x'}}}";
  private static final String TWO_ENTRIES =
      "{'term':7,'leaderId':2,'prevLogIndex':11,'prevLogTerm':6,'entries':[%s,%s],'leaderCommit':11}"
          .formatted(ENTRY, ENTRY)
          .replace('\'', '"');

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Raft.requestAppendEntries | {"term":7,"prevLogIndex":2,"entries":[]} | requestAppendEntries t7 heartbeat
          Raft.handleRequestVote | {"term":7,"lastLogIndex":2}                | handleRequestVote t7 last 2
          Raft.handle | {"term":7,"candidateId":1,"lastLogIndex":2}           | handle:RequestVote t7 last 2
          Raft.handle | {"term":7,"leaderId":1,"leaderCommit":2}              | handle:AppendEntries t7 heartbeat commit 2
          Raft.handle | {"m":{"Append":{"term":7,"prevLogIndex":2,"entries":[1]}}} | handle:AppendEntries t7 [3]
          Raft.handle | {"term":7,"lastIncludedIndex":2}                      | handle:InstallSnapshot t7 up to 2
          Raft.handle | {"term":7,"success":true,"prevLogIndex":2}            | handle {"term":7,"success":true,"prevLogIndex":2}
          Raft.appendEntriesReply | {"term":7,"ok":true}                      | appendEntriesReply {"term":7,"ok":true}
          Raft.preVote     | {"term":7,"candidateId":1,"lastLogIndex":2}      | preVote t7 last 2
          Raft.requestVote | {"term":7,"lastLogIndex":2,"isPreVote":true}     | requestVote:PreVote t7 last 2
          Raft.requestVote | {"term":7,"lastLogIndex":2,"type":"PRE_VOTE"}    | requestVote:PreVote t7 last 2
          Raft.requestVote | {"term":7,"lastLogIndex":2,"preVote":false}      | requestVote t7 last 2
          # Entries are shown by their indexes, whatever their array is called.
          Raft.appendEntries | {"term":7,"prevLogIndex":11,"entries":[{},{},{}],"leaderCommit":11} | appendEntries t7 [12..14] commit 11
          Raft.appendEntries | {"term":1,"prevLogIndex":4,"log":[1,2]} | appendEntries t1 [5..6]
          # The other requests of the paper have their own words.
          Raft.requestVote | {"term":3,"candidateId":1,"lastLogIndex":12,"lastLogTerm":2} | requestVote t3 last 12 (t2)
          Raft.installSnapshot | {"term":7,"leaderId":1,"lastIncludedIndex":40,"data":""} | installSnapshot t7 up to 40
          # Names count without case and underscores.
          RAFT.Append_Entries | {"Term":"7","prev_log_index":2,"Entries":[1],"leader_commit":1.0} | Append_Entries t7 [3] commit 1
          # A message without a term is shown as it is.
          Raft.appendEntries | {"epoch":4}          | appendEntries {"epoch":4}
          Raft.requestVote   | {"term":99999999999} | requestVote {"term":99999999999}
          Raft.preVote       | {"epoch":4}          | preVote {"epoch":4}
          # Requests of clients tell key and value.
          KvServer.get | {"key":"x"}                           | get "x"
          KvServer.put | {"key":"x","value":"abc","version":3} | put "x"="abc" version 3
          Counter.add  | {"by":4}                              | add {"by":4}
          """)
  void recognizesRequestsByMethodOrFields(String method, String request, String expected) {
    assertThat(describe(method, request)).isEqualTo(expected);
  }

  @Test
  void indexZeroAlwaysHasTermZero() {
    String request = "{'term':7,'prevLogIndex':0,'prevLogTerm':7,'entries':[{'term':7}]}";
    RaftMessage message = RaftMessage.of("Raft.appendEntries", SyntheticRun.json(request));
    assertThat(IntStream.rangeClosed(0, 1).map(message::termAt)).containsExactly(0, 7);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 7, 4_294_967_297L, Long.MAX_VALUE})
  void parsesVersionsOfAnySize(long version) {
    MessageJson put = SyntheticRun.json("{'key':'k','value':'v','version':%d}".formatted(version));
    Event.Sent sent = new Event.Sent(1, Caller.client(0), 0, "KvServer.put", put);
    assertThat(StandardRequests.readRpc(sent)).contains(KvOperation.put("k", "v", version));
  }

  @Test
  void truncatesLongDescriptions() {
    assertThat(describe("Raft.timeoutNow", "{'text':'" + "x".repeat(100) + "'}")).hasSize(11 + 60);
    assertThat(describe("KvServer.put", "{'key':'a\\nb','value':'" + "v".repeat(100) + "'}"))
        .isEqualTo("put \"a\\nb\"=\"" + "v".repeat(39) + "…\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Raft.appendEntries   | {"term":7,"success":true}     | ok t7
          Raft.appendEntries   | {"term":8,"success":false}    | rejected t8
          Raft.appendEntries   | {"Success":true}              | ok
          Raft.appendEntries   | {"result":"fine"}             | {"result":"fine"}
          Raft.requestVote     | {"term":7,"voteGranted":true} | vote granted t7
          Raft.requestVote     | {"term":8,"vote_granted":false} | vote denied t8
          Raft.installSnapshot | {"term":7}                    | ok t7
          Raft.installSnapshot | {"term":8}                    | rejected t8
          Raft.preVote         | {"ok":true}                   | {"ok":true}
          KvServer.get         | {"value":"abc","version":4,"err":"OK"} | OK "abc" version 4
          KvServer.get         | {"value":"","version":0,"err":"ErrWrongLeader"} | ErrWrongLeader
          KvServer.put         | {"err":"OK"}                  | OK
          KvServer.other       | [1,2]                         | [1,2]
          """)
  void describesReplies(String method, String reply, String expected) {
    RaftMessage request = RaftMessage.of(method, SyntheticRun.json("{'term':7}"));
    assertThat(RaftReply.of(request, SyntheticRun.json(reply)).describe()).isEqualTo(expected);
  }

  @Test
  void readsFieldsBeforeTheTruncation() {
    int secondEntry = TWO_ENTRIES.lastIndexOf("{\"term\"");
    RaftMessage message = RaftMessage.of("Raft.appendEntries", cut(TWO_ENTRIES, secondEntry + 5));
    assertThat(message.describe()).isEqualTo("appendEntries t7 [12..12] and more");
    assertThat(message.isHeartbeat()).isFalse();
    assertThat(message.leaderCommit).isEqualTo(MessageFields.UNKNOWN);
  }

  @Test
  void keepsThePrefixOfATruncatedString() {
    String whole = "{\"key\":\"x\",\"value\":\"abcdef\"}";
    assertThat(RaftMessage.of("KvServer.put", cut(whole, whole.length() - 4)).describe())
        .isEqualTo("put \"x\"=\"abcd\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "null",
        "7",
        "[]",
        "[[[[",
        "{",
        "{\"term\"",
        "{\"term\":",
        "{\"term\":{\"term\":7}}",
        "{\"term\":NaN}",
        "{\"term\":1e999999999}",
        "{\"term\":\"seven\"}",
        "{\"term\":-1,\"entries\":{}}",
        "{\"entries\":[1,2,}",
        "}{",
        "\u0000\u0007\ud800",
        "{\"key\":null,\"err\":7}",
      })
  void toleratesMalformedJson(String text) {
    assertDescribable(MessageJson.whole(text.getBytes(StandardCharsets.UTF_8)).truncated());
  }

  @Test
  void toleratesDeepNesting() {
    assertDescribable(SyntheticRun.json("{'term':1,'entries':" + "[".repeat(4000)));
    assertDescribable(SyntheticRun.json("{'term':1,'entries':" + "{'a':".repeat(800)));
  }

  @Test
  void toleratesTruncationAndCorruption() {
    Random random = new Random(1);
    byte[] bytes = TWO_ENTRIES.replace("x", "é😀\\n").getBytes(StandardCharsets.UTF_8);
    for (int i = 0; i < bytes.length; i++) {
      assertDescribable(new MessageJson(Arrays.copyOf(bytes, i), bytes.length));
      byte[] damaged = bytes.clone();
      damaged[i] = (byte) random.nextInt(256);
      assertDescribable(new MessageJson(damaged, damaged.length));
    }
  }

  private static void assertDescribable(MessageJson payload) {
    for (String method :
        new String[] {
          "Raft.appendEntries",
          "Raft.requestVote",
          "Raft.installSnapshot",
          "Raft.x",
          "Kv.get",
          "",
          "."
        }) {
      RaftMessage message = RaftMessage.of(method, payload);
      assertOneShortLine(message.describe());
      assertOneShortLine(RaftReply.of(message, payload).describe());
    }
  }

  private static void assertOneShortLine(String text) {
    assertThat(text).hasSizeLessThan(200).doesNotContainPattern("\\p{Cntrl}");
  }

  private static String describe(String method, String request) {
    return RaftMessage.of(method, SyntheticRun.json(request)).describe();
  }

  private static MessageJson cut(String text, int length) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    return new MessageJson(Arrays.copyOf(bytes, length), bytes.length);
  }

  @ParameterizedTest
  @ValueSource(strings = {"]}", ",{'te"})
  void readsEntryTermsUpToTheTruncation(String end) {
    String request = "{'prevLogIndex':4,'prevLogTerm':2,'entries':[{'term':3},{'x':[],'Term':4}";
    RaftMessage message = RaftMessage.of("Raft.appendEntries", SyntheticRun.json(request + end));
    assertThat(IntStream.rangeClosed(3, 7).map(message::termAt)).containsExactly(-1, 2, 3, 4, -1);
  }
}
