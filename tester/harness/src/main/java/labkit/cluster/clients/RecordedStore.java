package labkit.cluster.clients;

import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import kvsrv.VersionedStore;
import labkit.checker.KvInput;
import labkit.checker.KvOutput;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ClientHistory;
import labkit.cluster.Cluster;
import labkit.cluster.KvHistoryRecorder;

/**
 * A student's clerk with its own ends, whose calls and returns go into the history of the test and
 * are counted. One thread at a time uses it.
 */
public class RecordedStore implements VersionedStore {

  private static final int MOST_SHOWN = 200;

  private final int client;
  private final Cluster cluster;
  private final VersionedStore clerk;
  private final KvHistoryRecorder history;

  /**
   * Records what a clerk does from now on.
   *
   * @param client the number of the client that uses it
   */
  public RecordedStore(int client, Cluster cluster, VersionedStore clerk, ClientHistory history) {
    this.client = client;
    this.cluster = cluster;
    this.clerk = clerk;
    this.history = history.recorder();
  }

  /** The clerk itself, whose calls are not recorded. */
  public final VersionedStore unrecorded() {
    return clerk;
  }

  /** The number of the client in the history. */
  public final int client() {
    return client;
  }

  /** Gets the value and the version of a key; an error other than ErrNoKey is fatal. */
  @Override
  public final GetReply get(String key) {
    KvHistoryRecorder.Call call = history.call(client, new KvInput.Get(key));
    GetReply reply = CheckFailedError.answered(clerk.get(key), "Get(%s) of client %d", key, client);
    Err err = CheckFailedError.answered(reply.err(), "Get(%s) of client %d: its err", key, client);
    if (err == Err.OK && reply.value() == null) {
      throw CheckFailedError.fatal("Get(%s) of client %d returned OK without a value", key, client);
    }
    call.returned(
        switch (err) {
          case OK -> new KvOutput.Found(reply.value(), reply.version());
          case ErrNoKey -> new KvOutput.NoKey();
          case ErrVersion, ErrMaybe, ErrWrongLeader, ErrWrongGroup ->
              throw wrongError(err, shown(new KvInput.Get(key)));
        });
    cluster.countOperation();
    return reply;
  }

  /** Puts a value; an error that a clerk may not return is fatal. */
  @Override
  public final Err put(String key, String value, long version) {
    KvHistoryRecorder.Call call = history.call(client, new KvInput.Put(key, value, version));
    Err err =
        CheckFailedError.answered(
            clerk.put(key, value, version), "Put(%s) of client %d", key, client);
    call.returned(
        switch (err) {
          case OK -> new KvOutput.Stored();
          case ErrNoKey -> new KvOutput.NoKey();
          case ErrVersion -> new KvOutput.WrongVersion();
          case ErrMaybe -> new KvOutput.Maybe();
          case ErrWrongLeader, ErrWrongGroup ->
              throw wrongError(err, shown(new KvInput.Put(key, value, version)));
        });
    cluster.countOperation();
    return err;
  }

  /**
   * Puts again, each time at the next version, until one Put is surely executed. Where there is no
   * key it begins with version 0: a Put that may have been executed has not been. That a key was
   * lost is for the history to tell.
   *
   * @return the version that the key has then
   */
  public final long putAtLeastOnce(String key, String value, long version) {
    while (true) {
      Err err = put(key, value, version);
      if (err == Err.OK) {
        return version + 1;
      }
      if (err == Err.ErrNoKey && version == 0) {
        // version 0 makes the key
        throw wrongError(err, shown(new KvInput.Put(key, value, version)));
      }
      version = err == Err.ErrNoKey ? 0 : version + 1;
    }
  }

  /** Gets a key and fails unless it has this value. */
  public final GetReply checkGet(String key, String value) {
    GetReply reply = get(key);
    if (reply.err() != Err.OK || !reply.value().equals(value)) {
      CheckFailedError.fatal(
          "Get(\"%s\") of client %d: expected \"%s\", found %s", key, client, value, shown(reply));
    }
    return reply;
  }

  /** Gets a key and fails unless it has this value at this version. */
  public final void checkGet(String key, String value, long version) {
    GetReply reply = checkGet(key, value);
    if (reply.version() != version) {
      CheckFailedError.fatal(
          "Get(\"%s\") of client %d: expected version %d, found version %d",
          key, client, version, reply.version());
    }
  }

  /** An answer that the call may not have; {@code call} tells which call it was. */
  public final CheckFailedError wrongError(Err err, String call) {
    throw CheckFailedError.fatal(
        "Wrong error %s: the answer to %s of client %d", err, call, client);
  }

  /** A call in a message. */
  public static String shown(KvInput input) {
    return KvHistoryRecorder.shown(input);
  }

  /** An answer in a message. */
  public static String shown(GetReply reply) {
    return reply.err() == Err.OK
        ? "%s, version %d".formatted(quoted(reply.value()), reply.version())
        : String.valueOf(reply.err());
  }

  /** A value in a message, in quotes so that a blank is seen; of a long one the beginning. */
  public static String quoted(String value) {
    return value.length() <= MOST_SHOWN
        ? "\"" + value + "\""
        : "\"%s...\" (%,d characters)".formatted(value.substring(0, MOST_SHOWN), value.length());
  }
}
