package io.lockstep.market.file;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What is known about assets by their names, which are in upper case. */
final class Assets
{
    static final String FIAT = "USD|EUR|GBP|TRY|BRL|JPY|CAD|CHF|AUD|NZD|KRW|INR|MXN|ZAR|PLN|SGD|" +
        "AED|ARS|CLP|COP|CZK|DKK|HKD|HUF|IDR|KZT|MYR|NGN|NOK|PHP|PKR|RUB|SEK|THB|TWD|UAH|VND";
    static final String STABLECOINS = "USDT|USDC|FDUSD|TUSD|BUSD|DAI";
    /** Known base assets. They decide between two ways to split a symbol, as BTC does for BTCBUSD. */
    static final Set<String> KNOWN_BASES = Set.of((
        "AAVE ADA ALGO APE APT AR ARB ATOM AVAX BAT BCH BNB BNT BTC CRV DAI DASH DGB DOGE DOT EOS ETC ETH EUR FET " +
        "FIL FTM FTT GBP GMT GRT HBAR ICP INJ LINK LTC LUNA MANA MATIC NEAR NEO OP PAXG PEPE POL QNT SAND SHIB SOL " +
        "SUI TON TRB TRX UNI USDC USDT VET WIF WLD XBT XLM XMR XRP XTZ ZEC").split(" "));

    /** Coins that have nearly always cost more than a dollar. */
    static final String DEAR_COINS =
        "AAVE|APT|ATOM|AVAX|BCH|BNB|BTC|DASH|DOT|ETC|ETH|FIL|ICP|LTC|NEO|PAXG|QNT|SOL|TRB|UNI|XBT|XMR|ZEC";
    /** Coins that have always cost less than a dollar. */
    static final String CHEAP_COINS = "DGB|DOGE|HBAR|PEPE|SHIB|TRX|VET|XLM";

    private static final Map<String, String> TICKERS = Arrays.stream((
        "ALGORAND=ALGO APTOS=APT ARBITRUM=ARB AVALANCHE=AVAX BINANCECOIN=BNB BITCOIN=BTC BITCOINCASH=BCH CARDANO=ADA " +
        "CHAINLINK=LINK COSMOS=ATOM DECENTRALAND=MANA DOGECOIN=DOGE ETHEREUM=ETH ETHEREUMCLASSIC=ETC FILECOIN=FIL " +
        "HEDERA=HBAR IOTA=IOTA LITECOIN=LTC MONERO=XMR NEM=XEM POLKADOT=DOT RIPPLE=XRP SHIBAINU=SHIB SOLANA=SOL " +
        "STELLAR=XLM TETHER=USDT TEZOS=XTZ TONCOIN=TON TRON=TRX UNISWAP=UNI USDCOIN=USDC VECHAIN=VET ZCASH=ZEC " +
        "ZILLIQA=ZIL").split(" "))
        .map((entry) -> entry.split("=")).collect(Collectors.toMap((entry) -> entry[0], (entry) -> entry[1]));

    private Assets()
    {
    }

    /** Returns BTC for BITCOIN and for BTC, and null for a word that names no known coin. */
    static String coin(final String word)
    {
        return KNOWN_BASES.contains(word) && !isFiat(word) ? word : TICKERS.get(word);
    }

    static boolean isFiat(final String asset)
    {
        return asset.matches(FIAT);
    }

    static boolean isMoney(final String asset)
    {
        return isFiat(asset) || asset.matches(STABLECOINS);
    }

    /** Whether one unit is worth about a dollar, so that a sum of it can be judged by its size. */
    static boolean isLikeDollar(final String asset)
    {
        return asset.contains("USD") || asset.matches("EUR|GBP|DAI");
    }
}
