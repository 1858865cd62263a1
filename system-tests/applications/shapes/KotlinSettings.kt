package shapes

import org.springframework.boot.context.properties.ConfigurationProperties

@ConfigurationProperties("kotlin-var")
class KotlinVars {
    var title = "none"
    var limit: Int? = null
    var names: List<String> = emptyList()
    var code = "EUR"
        set(value) {
            field = value.uppercase()
        }
}

@ConfigurationProperties("kotlin-lateinit")
class KotlinLateinit {
    lateinit var url: String
}

@ConfigurationProperties("kotlin-val")
class KotlinVals {
    var note = ""
    val hosts: MutableList<String> = mutableListOf("localhost")
    val limits: MutableMap<String, Int> = mutableMapOf()
    val pool = Pool()

    class Pool {
        var size = 2
    }
}

@ConfigurationProperties("kotlin-mutable-data")
data class KotlinMutableData(var size: Int = 1, var tags: List<String> = listOf("new"))

@ConfigurationProperties("kotlin-lazy")
class KotlinLazy {
    var regex = ".*"
    val pattern by lazy { Regex(regex) }
}

@ConfigurationProperties("kotlin-data")
data class KotlinData(val discount: Int?, val currency: String = "EUR") {
    init {
        require(currency.length == 3) { "expected three letters" }
    }
}
