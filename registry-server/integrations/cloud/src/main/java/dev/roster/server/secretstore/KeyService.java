package dev.roster.server.secretstore;

/** The calls of one key management service. Each throws a {@code StoreReadException} if it fails. Thread-safe. */
interface KeyService {

    /** What the service returned for a data key, with the id of the master key that it used. */
    record Ciphertext(String masterKey, String text) {}

    /** Returns whether this kind of service has issued the id. */
    boolean owns(String masterKey);

    /** Returns the id of the master key that encrypts now. */
    String current();

    /** Both arguments are in Base64. */
    Ciphertext encrypt(String key, String context);

    /** The context and the result are in Base64. */
    String decrypt(Ciphertext ciphertext, String context);

    default void keepSignedIn() {}

    StoreHttp http();
}
