package labkit.cluster.scripts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.cluster.environment.NetworkRecorder.Request;
import labkit.events.Caller;
import labkit.events.KvOperation;
import org.junit.jupiter.api.Test;

/** A script's names for the clients' RPCs apply whatever a solution calls them. */
class ClientRequestsTest {

  private static final KvOperation GET = KvOperation.get("k");
  private static final KvOperation PUT = KvOperation.put("k", "v", 0);
  private static final int SHARD_SERVER = 100;

  private Optional<KvOperation> pending = Optional.empty();
  private final MessageKinds kinds = new MessageKinds(new ClientRequests(_ -> pending));

  /** Sends a request during an operation, and returns the script's names that match it. */
  private List<String> namesOf(KvOperation operation, String method, String json) {
    pending = Optional.of(operation);
    return send(0, method, json);
  }

  private List<String> namesOfStep(String method, String json) {
    pending = Optional.empty();
    send(0, "get", "{'key':'config'}"); // a controller reads the configuration first
    return send(SHARD_SERVER, method, json);
  }

  private List<String> send(int to, String method, String json) {
    byte[] bytes = json.replace('\'', '"').getBytes(UTF_8);
    Request request =
        new Request(1, new Caller(Caller.Kind.CLIENT, 0), to, "Server." + method, bytes, "", "");
    kinds.observe(request);
    return Stream.of("get", "put", "freezeShard", "installShard", "deleteShard")
        .filter(name -> kinds.matches(name, request))
        .toList();
  }

  @Test
  void recognizesARenamedPutNextToTheGivenGet() {
    assertThat(namesOf(GET, "get", "{'key':'k'}")).containsExactly("get");
    assertThat(namesOf(PUT, "write", "{'id':1,'put':['k','v']}")).containsExactly("put");
    assertThat(kinds.clientRequests.mayHaveBeenConfused()).isFalse();
  }

  @Test
  void recognizesARenamedGetNextToTheGivenPut() {
    assertThat(namesOf(PUT, "put", "{'key':'k','value':'v'}")).containsExactly("put");
    assertThat(namesOf(GET, "read", "'k'")).containsExactly("get");
  }

  @Test
  void tellsOperationsApartThatShareAnRpc() {
    assertThat(namesOf(GET, "run", "{'key':'k','value':''}")).containsExactly("get");
    assertThat(namesOf(PUT, "run", "{'key':'k','value':'v'}")).containsExactly("put");
  }

  @Test
  void passesOverOtherRequestsDuringAPut() {
    namesOf(GET, "read", "{'key':'k'}");

    assertThat(namesOf(PUT, "register", "{}")).isEmpty();
    assertThat(namesOf(PUT, "read", "{'key':'k'}")).isEmpty();
    assertThat(namesOf(PUT, "write", "{'key':'k','value':'v'}")).containsExactly("put");
  }

  @Test
  void guessesOnceAnEarlierPutHasShownThatPutsAreEncoded() {
    namesOf(GET, "get", "{'key':'k'}");
    namesOf(KvOperation.put("k", "earlier", 0), "write", "'AAAA'");

    assertThat(namesOf(PUT, "write", "'AAAB'")).containsExactly("put");
    assertThat(kinds.clientRequests.mayHaveBeenConfused()).isTrue();
  }

  @Test
  void recognizesTheStepsOfAMoveInAnEnvelope() {
    assertThat(namesOfStep("run", "{'FreezeArgs':{'shard':1}}")).containsExactly("freezeShard");
    assertThat(namesOfStep("run", "{'step':'INSTALL','shard':1}")).containsExactly("installShard");
  }

  @Test
  void recognizesRenamedStepsByTheirOrder() {
    assertThat(namesOfStep("ping", "{}")).isEmpty();
    assertThat(namesOfStep("freezeShard", "{'shard':1}")).containsExactly("freezeShard");
    assertThat(namesOfStep("adopt", "{'shard':1}")).containsExactly("installShard");
    assertThat(namesOfStep("drop", "{'shard':1}")).containsExactly("deleteShard");
    assertThat(namesOfStep("adopt", "{'shard':2}")).containsExactly("installShard");
  }
}
