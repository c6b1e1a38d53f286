// Computes the test vectors of docs/api/sbe.md with the generated codecs and OpenSSL 3.
//
//   g++ -std=c++17 -I target/codecs vectors.cpp -lcrypto -o vectors
//   ./vectors SECRET CHALLENGE NONCE    (all in hex)

#include <cstdint>
#include <cstdio>
#include <stdexcept>
#include <string>

#include <openssl/core_names.h>
#include <openssl/evp.h>

#include "io_lockstep_sbe_client/CommandBatch.h"
#include "io_lockstep_sbe_client/ProvenCommand.h"
#include "io_lockstep_sbe_client/StateHashRequest.h"

using namespace io::lockstep::sbe::client;
using Bytes = std::string;

static const std::size_t SESSION_KEY_LENGTH = 16;

static Bytes mac(const char *name, const char *digest, const OSSL_PARAM *params, const Bytes &key, const Bytes &data)
{
    unsigned char result[EVP_MAX_MD_SIZE];
    std::size_t length = 0;
    if (nullptr == EVP_Q_mac(
        nullptr, name, nullptr, digest, params, key.data(), key.size(),
        reinterpret_cast<const unsigned char *>(data.data()), data.size(), result, sizeof result, &length))
    {
        throw std::runtime_error(std::string("OpenSSL cannot compute ") + name);
    }
    return Bytes(reinterpret_cast<const char *>(result), length);
}

static Bytes hmacSha256(const Bytes &key, const Bytes &data)
{
    return mac("HMAC", "SHA256", nullptr, key, data);
}

static std::uint64_t sipHash24(const Bytes &key, const Bytes &data)
{
    // OpenSSL's default is the variant with 128 bits.
    std::size_t size = sizeof(std::uint64_t);
    const OSSL_PARAM params[] = {OSSL_PARAM_construct_size_t(OSSL_MAC_PARAM_SIZE, &size), OSSL_PARAM_construct_end()};
    const Bytes result = mac("SIPHASH", nullptr, params, key, data);
    std::uint64_t tag = 0;
    for (std::size_t i = 0; i < size; i++)
    {
        tag |= static_cast<std::uint64_t>(static_cast<unsigned char>(result[i])) << (8 * i);
    }
    return tag;
}

static Bytes littleEndian(const std::int64_t value)
{
    Bytes bytes;
    for (std::size_t i = 0; i < sizeof value; i++)
    {
        bytes += static_cast<char>(static_cast<std::uint64_t>(value) >> (8 * i));
    }
    return bytes;
}

static Bytes stateHashRequest(const std::int64_t correlationId)
{
    Bytes bytes(StateHashRequest::sbeBlockAndHeaderLength(), 0);
    StateHashRequest().wrapAndApplyHeader(bytes.data(), 0, bytes.size()).correlationId(correlationId);
    return bytes;
}

static Bytes prove(const Bytes &sessionKey, const std::int64_t sessionId, const std::int64_t counter, const Bytes &command)
{
    Bytes envelope(ProvenCommand::sbeBlockAndHeaderLength(), 0);
    ProvenCommand().wrapAndApplyHeader(envelope.data(), 0, envelope.size())
        .counter(counter)
        .tag(sipHash24(sessionKey, littleEndian(sessionId) + littleEndian(counter) + command));
    return envelope + command;
}

static Bytes plainBatch(const Bytes &first, const Bytes &second)
{
    Bytes bytes(8000, 0);
    CommandBatch batch;
    batch.wrapAndApplyHeader(bytes.data(), 0, bytes.size()).packing(Packing::NONE);
    batch.commandsCount(2).next().putCommand(first).next().putCommand(second);
    return bytes.substr(0, batch.sbePosition());
}

static Bytes fromHex(const std::string &text)
{
    Bytes bytes;
    for (std::size_t i = 0; i < text.size(); i += 2)
    {
        bytes += static_cast<char>(std::stoi(text.substr(i, 2), nullptr, 16));
    }
    return bytes;
}

static void print(const char *name, const Bytes &bytes)
{
    std::printf("%s ", name);
    for (const unsigned char byte : bytes)
    {
        std::printf("%02x", byte);
    }
    std::printf("\n");
}

int main(const int argc, char *argv[])
{
    if (4 != argc)
    {
        std::fprintf(stderr, "usage: vectors SECRET CHALLENGE NONCE\n");
        return 2;
    }
    const Bytes nonce = fromHex(argv[3]);
    const Bytes input = fromHex(argv[1]) + fromHex(argv[2]) + nonce;
    const Bytes sessionKey = hmacSha256("lockstep session key", input).substr(0, SESSION_KEY_LENGTH);

    print("response", nonce + hmacSha256("lockstep logon", input));
    print("session key", sessionKey);
    print("command", stateHashRequest(7));
    print("message", prove(sessionKey, 5, 1, stateHashRequest(7)));
    print("plain", plainBatch(stateHashRequest(7), stateHashRequest(8)));
    return 0;
}
