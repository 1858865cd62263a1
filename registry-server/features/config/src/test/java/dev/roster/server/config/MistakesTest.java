package dev.roster.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.secret.PlainPasswords;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What counts as a mistake, and what as legitimate text. A tilde stands for a line break. */
class MistakesTest {

    private static Optional<DocumentError> first(DocumentFormat format, String text) {
        return Mistakes.first(new Publication(format, text.replace('~', '\n'), null), Set.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            PROPERTIES ; a = {Secret}/x1                            ; {secret}
            PROPERTIES ; a={ secret }x                              ; {secret}
            PROPERTIES ; a={Secret} hunter2                         ; {secret}
            PROPERTIES ; a={secrt}x                                 ; {secret}
            PROPERTIES ; a={sercet}x                                ; {secret}
            PROPERTIES ; a={not_secret}x                            ; {not-secret}
            PROPERTIES ; a={nonsecret}x                             ; {not-secret}
            PROPERTIES ; a={Cipher}00ff                             ; {cipher}
            PROPERTIES ; a={Roster}orders/db#password               ; {roster}
            PROPERTIES ; a={rotser}orders/db#password               ; {roster}
            PROPERTIES ; a={Vault}orders/db#password                ; {vault}
            PROPERTIES ; a={valut}orders/db#password                ; {vault}
            PROPERTIES ; a={AWS}prod/db                             ; {aws}
            PROPERTIES ; a={vault_eu}orders/db#password             ; {vault-eu}
            PROPERTIES ; a=1~>>>>>>> 1a2b3c4 (Move a -> b)          ; conflict marker
            YAML       ; a: [b, '{Secret}x']                        ; {secret}
            YAML       ; a:~  - b: "{Secret}x"                      ; {secret}
            YAML       ; a: >-~  {Secret}x                          ; {secret}
            TEXT       ; password: {Secret}x{/Secret}               ; {secret}
            TEXT       ; <<<<<<< HEAD~a~||||||| x~=======~>>>>>>> b ; conflict marker
            """)
    void findsAMistake(DocumentFormat format, String text, String problem) {
        assertThat(first(format, text).orElseThrow().problem()).contains(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
            PROPERTIES ; a={bcrypt}$2a$10$abc~b={noop}x~c={secret}x~d={not-secret}{Secret}x~e={cipher}00
            PROPERTIES ; a=${secret}~b=${Secret}x~c=${a:{Secret}}~d={SECRET}
            PROPERTIES ; a={vault}a/b#c~b={roster}orders/db#password~c={aws-eu}a/b
            PROPERTIES ; a=https://x/{Secret}/y?k={secrets}&b=1~b={secrets}/list~c={Vault}/v1#top~d={secretId}:x
            PROPERTIES ; a={socket}:80~b={secret1}:{secret2}~c={Secret} is missing~d={Roster}'s turn~e={cypher}x
            PROPERTIES ; `# a={Secret}x~# <<<<<<< HEAD~=======`
            PROPERTIES ; banner=\\~>>>>>>> Starting
            YAML       ; a: |~  <<<<<<< HEAD~  =======~  >>>>>>> main
            TEXT       ; Title~=======~>>>>>>> Starting~<<<<<<< Welcome >>>>>>>~|||||||
            TEXT       ; <<<<<<< BEGIN~Dear {Secret}, hello~>>>>>>> END
            """)
    void passesLegitimateText(DocumentFormat format, String text) {
        assertThat(first(format, text)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"spring.datasource.password=x", "DB_PASSWORD=1234", "a.clientSecret=x", "api-key=x",
            "api-keys[1]=x", "aws.secret-access-key=/Ab3+", "acl-token=x", "user.password={noop}x", "encrypt.key=x",
            "azure=AccountName=a;AccountKey=Ab3+==", "bus=Endpoint=sb://a/;SharedAccessKeyName=n;SharedAccessKey=Ab3=",
            "otlp.headers.Authorization=Basic YTpi", "db.password=${DB_PW:hunter2}", "db.password=${A:${b.c:hunter2}}"})
    void recognizesAPlainPassword(String line) {
        assertThat(PlainPasswords.find(DocumentFormat.PROPERTIES, line)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"password=", "password=${DB}", "password=${DB:}", "password=${A:${B}}",
            "password=${sm://db}", "password=${env:DB}", "password=${file:/A:b}", "password=${DB:-}",
            "password=${DB:?required}",
            "password=${DB:#{null}}", "show-password=${SHOW:false}", "max-token=${MAX:4096}", "password=@db.password@",
            "password=ENC(abc)", "password={bcrypt}$2a$10$a", "password={cipher}00", "password={secret}x",
            "password={not-secret}x", "password={vault}a/b#c", "show-password=false", "password.min-length=8",
            "password-file=x", "paths.reset-password=/reset", "private-key=classpath:a.pem", "max-token=4096",
            "token-uri=x", "cache.key=x", "logging.level.shop.token=debug", "authorization=required",
            "headers.authorization=Bearer ${token}", "azure=AccountName=a;AccountKey=${key}"})
    void passesOtherValues(String line) {
        assertThat(PlainPasswords.find(DocumentFormat.PROPERTIES, line)).isEmpty();
    }
}
