package labkit.serve;

import static labkit.serve.Preconditions.etag;
import static labkit.serve.StoreLimit.sizeOf;

import com.google.gson.Gson;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import org.jspecify.annotations.Nullable;
import raft.RaftPeer;
import raft.RaftState;

/** Executes requests with the solution's clerk, and translates the results into HTTP. */
record Operations(int me, RaftPeer raft, StoreLimit limit, Clerks clerks, String advice) {

  /** How long a Put may keep losing to others. It gives up while its outcome is still known. */
  private static final Duration MAX_RETRY_TIME = HttpApi.TIMEOUT.minusSeconds(1);

  private static final Gson GSON = new Gson();

  private static final String PUT_UNKNOWN =
      "The outcome is unknown: the value may have been stored, or may still be. Read the key to"
          + " find out.";

  /** A request that is ready to run. Either {@link #release} or {@link #abandon} is called. */
  record Prepared(Supplier<Response> body, Clerks.Pooled clerk, String timeoutMessage) {

    /** Runs the solution's code, so it may throw anything or never return. */
    Response run() {
      return body.get();
    }

    void release() {
      clerk.returnToPool();
    }

    /** Gives up, from another thread, and returns the response that says so. */
    Response abandon() {
      clerk.abandon();
      return Response.message(HttpStatus.TIMEOUT, timeoutMessage);
    }
  }

  Prepared prepare(Request request) {
    Clerks.Pooled clerk = clerks.take();
    return switch (request) {
      case Request.GetStatus(Preconditions conditions) ->
          new Prepared(
              () -> conditions.applyTo(status()), clerk, "Raft's getState() is stuck. " + advice);
      case Request.Get get ->
          new Prepared(() -> get(clerk, get), clerk, noMajority("The outcome is unknown."));
      case Request.Put put -> new Prepared(() -> put(clerk, put), clerk, noMajority(PUT_UNKNOWN));
    };
  }

  private String noMajority(String outcome) {
    return "No majority answered within %s seconds. %s\nIf most replicas are running: %s"
        .formatted(HttpApi.TIMEOUT.toSeconds(), outcome, advice);
  }

  private Response status() {
    RaftState state = raft.getState();
    Status status = new Status(me, ProcessHandle.current().pid(), state.term(), state.isLeader());
    return Response.message(HttpStatus.OK, GSON.toJson(status), "Content-Type", "application/json");
  }

  private Response get(Clerks.Pooled clerk, Request.Get get) {
    GetReply reply = clerk.get(get.key());
    if (!isValid(reply)) {
      return invalid(reply);
    }
    // An error takes precedence over the conditions (RFC 9110, section 13.2.1).
    return reply.err() == Err.ErrNoKey
        ? Response.message(HttpStatus.NOT_FOUND, "No such key.")
        : get.conditions()
            .applyTo(
                new Response(HttpStatus.OK, reply.value(), Map.of("ETag", etag(reply.version()))));
  }

  private static boolean isValid(@Nullable GetReply reply) {
    return reply != null
        && (reply.err() == Err.ErrNoKey || (reply.err() == Err.OK && reply.value() != null));
  }

  private Response invalid(@Nullable GetReply reply) {
    return solutionFailed("returned " + reply + " from get()");
  }

  private Response put(Clerks.Pooled clerk, Request.Put put) {
    Optional<Long> version = put.conditions().onlyVersion();
    return version.isPresent() && !limit.isSnapshotTooLarge()
        ? describe(clerk.put(put.key(), put.value(), version.get()), version.get())
        : readThenPut(clerk, put);
  }

  /** This is atomic, because the Put takes effect only at the version that was checked. */
  private Response readThenPut(Clerks.Pooled clerk, Request.Put put) {
    long startNanos = System.nanoTime();
    do {
      GetReply current = clerk.get(put.key());
      if (!isValid(current)) {
        return invalid(current);
      }
      boolean exists = current.err() == Err.OK;
      long version = exists ? current.version() : 0;
      if (!put.conditions().allowsPutAt(version)) {
        return exists
            ? Response.message(
                HttpStatus.PRECONDITION_FAILED,
                "ErrVersion: the key is at version "
                    + version
                    + ", which the request does not allow.")
            : describe(Err.ErrNoKey, version);
      }
      int growth = sizeOf(put.value()) + (exists ? -sizeOf(current.value()) : sizeOf(put.key()));
      if (!limit.allowsGrowth(growth)) {
        return Response.message(
            HttpStatus.INSUFFICIENT_STORAGE,
            "The store's last snapshot exceeds the limit of %s MiB. Shorten some values first."
                .formatted(StoreLimit.MAX_BYTES >> 20));
      }
      Err err = clerk.put(put.key(), put.value(), version);
      if (err == Err.OK) {
        limit.recordGrowth(growth);
      }
      if (err != Err.ErrVersion) {
        return describe(err, version);
      }
    } while (System.nanoTime() - startNanos < MAX_RETRY_TIME.toNanos());
    String text = "Other Puts changed the key first, so this one was not executed.";
    return Response.message(HttpStatus.UNAVAILABLE, text, "Retry-After", "1");
  }

  private Response describe(Err err, long version) {
    long next = version + 1;
    return switch (err) {
      case OK ->
          Response.message(HttpStatus.OK, "Stored version " + next + ".", "ETag", etag(next));
      case ErrVersion ->
          Response.message(
              HttpStatus.PRECONDITION_FAILED,
              "ErrVersion: the key is not at version "
                  + version
                  + ". Send its current ETag in If-Match.");
      case ErrNoKey ->
          Response.message(
              HttpStatus.PRECONDITION_FAILED, "ErrNoKey: omit If-Match to create the key.");
      case ErrMaybe ->
          Response.message(HttpStatus.TIMEOUT, "ErrMaybe: the clerk had to retry. " + PUT_UNKNOWN);
      case null, default -> solutionFailed("returned " + err + " from put()");
    };
  }

  Response solutionFailed(String how) {
    return Response.message(HttpStatus.INTERNAL_ERROR, "Your code " + how + ". " + advice);
  }
}
