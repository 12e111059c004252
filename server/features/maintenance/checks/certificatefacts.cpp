#include "features/maintenance/checks/certificatefacts.h"

#include <openssl/pem.h>
#include <openssl/x509v3.h>

namespace mdash {

std::optional<CertificateFacts> certificateFactsOf(const std::string &pem, const QUrl &url)
{
    if (pem.empty())
        return std::nullopt;
    const std::unique_ptr<BIO, decltype(&BIO_free)> text(BIO_new_mem_buf(pem.c_str(), -1), BIO_free);
    const std::unique_ptr<X509, decltype(&X509_free)> certificate(PEM_read_bio_X509(text.get(), nullptr, nullptr, nullptr), X509_free);
    std::tm time{};
    if (!certificate || ASN1_TIME_to_tm(X509_get0_notAfter(certificate.get()), &time) != 1)
        return std::nullopt;
    constexpr int notAnAddress = -2;
    constexpr unsigned flags = X509_CHECK_FLAG_NEVER_CHECK_SUBJECT | X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS;
    const std::string host = url.host(QUrl::FullyEncoded).toStdString();
    int match = X509_check_ip_asc(certificate.get(), host.c_str(), 0);
    if (match == notAnAddress)
        match = X509_check_host(certificate.get(), host.c_str(), host.size() - (host.ends_with('.') ? 1 : 0), flags, nullptr);
    return CertificateFacts{timegm(&time) * 1'000, match == 1, X509_cmp_current_time(X509_get0_notBefore(certificate.get())) < 0};
}

} // namespace mdash
