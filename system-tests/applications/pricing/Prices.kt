package pricing

import dev.roster.spring.config.RefreshableProperties
import jakarta.validation.constraints.Max
import org.springframework.boot.context.properties.ConfigurationProperties
import org.springframework.validation.annotation.Validated
import org.springframework.web.bind.annotation.GetMapping
import org.springframework.web.bind.annotation.RestController

@Validated
@ConfigurationProperties("prices")
data class Prices(@field:Max(50) val discount: Int, val currency: String = "EUR") {
    init {
        require(currency.length == 3) { "expected three letters" }
    }
}

@RestController
class PriceController(private val prices: RefreshableProperties<Prices>) {
    @GetMapping("/prices")
    fun prices() = prices.get().toString()
}
