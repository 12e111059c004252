#include "issuer/issuercommands.h"

#include "base/textfile.h"
#include "base/try.h"
#include "features/operations/licence/licencerequest.h"
#include "platform/crypto/digest.h"
#include "platform/crypto/random.h"

#include <QCommandLineParser>
#include <QDateTime>
#include <QFile>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 daySeconds = 86'400, maxDays = 36'500;

const QString help =
    u"Usage: metrics-dashboard-licence COMMAND [options]\n\n"
    "Commands:\n"
    "  create-key FILE        create a signing key in a new file that only you can read, and print its public key\n"
    "  public-key FILE        print the public key; nodes that list it in [enterprise] license_public_keys accept its licences\n"
    "  issue                  print a new licence\n"
    "  reissue [FILE]         print the licence for an installation's request file: its current licence, for its new URL\n"
    "  show [FILE]            show the contents of a licence or a request; without FILE, read standard input\n"
    "  check --for URL [FILE] exit with status 0 if a server at that URL would accept the licence now, or print why not\n\n"
    "Options:\n"
    "  --key FILE             issue, reissue: the file written by create-key\n"
    "  --for URL              issue, check: root_url of the installation; only the host is used\n"
    "  --days N               issue: validity in days; reissue: days to add\n"
    "  --from YYYY-MM-DD      issue: first day of validity, in UTC; default: now\n"
    "  --customer TEXT        issue, reissue: the customer's name\n"
    "  --trust KEY            show, check: a public key to trust in addition to the built-in ones\n"
    "  --help                 show this help\n"_s;

tl::unexpected<Error> error(const QString &message)
{
    return fail(ErrorCode::InvalidInput, message);
}

Result<QByteArray> readFile(const QString &path)
{
    constexpr qint64 limit = 65'536;
    QFile file(path);
    const bool isOpen = path.isEmpty() ? file.open(stdin, QIODevice::ReadOnly) : file.open(QIODevice::ReadOnly);
    if (!isOpen)
        return error(u"cannot read \"%1\": %2"_s.arg(path, file.errorString()));
    return decodeMarked(file.read(limit));
}

Result<SigningKey> readKey(const QString &path)
{
    if (path.isEmpty())
        return error(u"expected a key file: pass --key FILE, or create one with create-key FILE"_s);
    const QByteArray text = TRY(readFile(path));
    return SigningKey::fromPem(Secret(text)).map_error([&](const Error &error) {
        return Error{error.code, u"\"%1\" is not a valid key: %2"_s.arg(path, error.detail), {}, {}};
    });
}

QString publicText(const SigningKey &key)
{
    return QString::fromStdString(base64Url(key.verifyingKey().bytes()));
}

Result<QString> createKey(const QString &path)
{
    QFile file(path);
    const SigningKey key = SigningKey::create();
    const QByteArray text = key.pem().reveal();
    if (!file.open(QIODevice::WriteOnly | QIODevice::NewOnly) || !file.setPermissions(QFile::ReadOwner | QFile::WriteOwner) ||
        file.write(text) != text.size() || !file.flush())
        return error(u"cannot create \"%1\": %2"_s.arg(path, file.errorString()));
    return publicText(key);
}

Result<qint64> firstSecond(const QString &day, qint64 now)
{
    if (day.isEmpty())
        return now;
    const QDateTime begin(QDate::fromString(day, Qt::ISODate), QTime(0, 0), Qt::UTC);
    if (!begin.isValid())
        return error(u"--from is \"%1\": expected a date such as 2027-01-31"_s.arg(day));
    return begin.toSecsSinceEpoch();
}

Result<qint64> daysIn(const QCommandLineParser &options)
{
    const QString days = options.value(u"days"_s);
    if (days.toLongLong() < 1 || days.toLongLong() > maxDays)
        return error(u"--days is \"%1\": expected a whole number from 1 to %2"_s.arg(days).arg(maxDays));
    return days.toLongLong();
}

Result<QString> issue(const QCommandLineParser &options)
{
    const QString url = options.value(u"for"_s), customer = options.value(u"customer"_s).trimmed();
    if (normalRootUrl(url).isEmpty())
        return error(u"--for is \"%1\": expected a URL such as https://metrics.example.org/"_s.arg(url));
    const auto days = TRY(daysIn(options));
    if (customer.isEmpty())
        return error(u"expected --customer with the customer's name"_s);
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    const auto begin = TRY(firstSecond(options.value(u"from"_s), now));
    return readKey(options.value(u"key"_s)).map([&](const SigningKey &key) {
        const Licence licence{randomUid(), customer, normalRootUrl(url), now, begin, begin + days * daySeconds};
        return QString::fromStdString(writeLicence(licence, key));
    });
}

/// A node accepts a licence from a file only if it is newer than @p present, so the issue time is later even within the same second.
Result<Licence> successorOf(const Licence &present, const QString &url, const QCommandLineParser &options)
{
    const auto days = TRY(options.isSet(u"days"_s) ? daysIn(options) : Result<qint64>(0));
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    const QString customer = options.isSet(u"customer"_s) ? options.value(u"customer"_s).trimmed() : present.customer;
    if (days == 0 && present.validUntil <= now)
        return error(u"the installation has no unexpired licence: expected --days N"_s);
    if (customer.isEmpty())
        return error(u"expected --customer with the customer's name"_s);
    return Licence{randomUid(),
                   customer,
                   normalRootUrl(url),
                   std::max(now, present.issuedAt + 1),
                   now,
                   std::max(now, present.validUntil) + days * daySeconds};
}

Result<QString> respond(const QCommandLineParser &options, const QString &path)
{
    if (options.isSet(u"for"_s) || options.isSet(u"from"_s))
        return error(u"reissue does not accept --for or --from: the licence is for the URL in the request and starts now"_s);
    const auto key = TRY(readKey(options.value(u"key"_s)));
    const QByteArray text = TRY(readFile(path));
    const auto request = TRY(readLicenceRequest(text.toStdString()));
    const Licence present = TRY((request.present.isEmpty() ? Result<Licence>() : verifiedLicence(request, key)));
    return successorOf(present, request.url, options).map([&](const Licence &licence) {
        return QString::fromStdString(writeLicence(licence, key));
    });
}

QString timeText(qint64 seconds)
{
    return QDateTime::fromSecsSinceEpoch(seconds, Qt::UTC).toString(u"yyyy-MM-dd HH:mm:ss 'UTC'"_s);
}

Result<std::vector<VerifyingKey>> trustedBy(const QCommandLineParser &options)
{
    return trustedLicenceKeys(options.values(u"trust"_s).join(u' '));
}

QString textOf(const LicenceRequest &request)
{
    const auto present = claimsOf(request.present.toStdString() + '.');
    const QString has = present ? u"%1 of %2 for %3 until %4 (not verified; reissue verifies it)"_s.arg(
                                      present->id, present->customer, present->url, timeText(present->validUntil))
                                : u"no licence"_s;
    QString text = u"request for  %1\ncluster      %2\nactive users %3\nlicence      %4\n"_s.arg(
        normalRootUrl(request.url), request.clusterId.simplified(), QString::number(request.activeUsers), has.simplified());
    return text.removeIf([](QChar each) { return each != u'\n' && !each.isPrint(); }); // untrusted text for a terminal
}

Result<QString> show(const QCommandLineParser &options, const QString &path)
{
    const auto keys = TRY(trustedBy(options));
    const auto text = TRY(readFile(path));
    const std::string token = text.trimmed().toStdString();
    if (token.starts_with('{'))
        return readLicenceRequest(token).map(textOf);
    return claimsOf(token).map([&](const Licence &licence) {
        const auto genuine = readLicence(token, keys);
        return u"customer  %1\nfor       %2\nvalid     %3 to %4\nissued    %5\nid        %6\nsignature %7\n"_s.arg(
            licence.customer, licence.url, timeText(licence.validFrom), timeText(licence.validUntil), timeText(licence.issuedAt),
            licence.id, genuine ? UserText(u"valid"_s) : u"NOT VALID: "_s + genuine.error().detail);
    });
}

Result<QString> check(const QCommandLineParser &options, const QString &path)
{
    const QString url = options.value(u"for"_s);
    if (normalRootUrl(url).isEmpty())
        return error(u"--for is \"%1\": expected a URL such as https://metrics.example.org/"_s.arg(url));
    const auto keys = TRY(trustedBy(options));
    const auto text = TRY(readFile(path));
    const Licence licence = TRY(readLicence(text.trimmed().toStdString(), keys));
    const LicenceState state = validateLicence(licence, url, QDateTime::currentSecsSinceEpoch());
    const QString message = messageOf(state, licence, url);
    return state == LicenceState::Valid ? Result<QString>(message) : error(message);
}

} // namespace

Result<QString> runIssuer(const QStringList &arguments)
{
    QCommandLineParser options;
    for (const QString &name : {u"key"_s, u"for"_s, u"days"_s, u"from"_s, u"customer"_s, u"trust"_s})
        options.addOption({name, {}, u"VALUE"_s});
    options.addOption({{u"h"_s, u"help"_s}, {}});
    if (!options.parse(QStringList{u"metrics-dashboard-licence"_s} + arguments))
        return error(options.errorText() + u" See --help."_s);
    const QStringList words = options.positionalArguments();
    if (options.isSet(u"help"_s) || words.value(0) == "help"_L1)
        return help;
    const QString command = words.value(0), path = words.value(1);
    if (words.size() > 2)
        return error(u"unexpected \"%1\" after %2. See --help."_s.arg(words.at(2), command));
    if ((command == "create-key"_L1 || command == "public-key"_L1) && path.isEmpty())
        return error(u"expected a file name: %1 FILE"_s.arg(command));
    if (command == "create-key"_L1)
        return createKey(path);
    if (command == "public-key"_L1)
        return readKey(path).map(publicText);
    if (command == "issue"_L1)
        return issue(options);
    if (command == "reissue"_L1)
        return respond(options, path);
    if (command == "show"_L1)
        return show(options, path);
    if (command == "check"_L1)
        return check(options, path);
    return error(
        u"unknown command \"%1\": expected one of create-key, public-key, issue, reissue, show, check. See --help."_s.arg(command));
}

} // namespace mdash
