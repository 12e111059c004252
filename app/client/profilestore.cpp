#include "client/profilestore.h"

#include "api/codec/describedjson.h"
#include "base/try.h"
#include "client/fileio.h"
#include "client/trustedcertificates.h"

#include <QDir>
#include <QUuid>

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

template<>
inline constexpr auto names<console::Environment> =
    std::array{named(console::Environment::None, "none"), named(console::Environment::Test, "test"),
               named(console::Environment::Production, "production")};
template<>
inline constexpr auto members<console::Profile> = MemberList{sparse("id", &console::Profile::id),
                                                             member("name", &console::Profile::name),
                                                             sparse("environment", &console::Profile::environment),
                                                             sparse("colour", &console::Profile::colour),
                                                             member("nodes", &console::Profile::nodes),
                                                             sparse("usesToken", &console::Profile::usesToken),
                                                             sparse("user", &console::Profile::user),
                                                             sparse("keepsSecret", &console::Profile::keepsSecret),
                                                             sparse("authorityFile", &console::Profile::caFile),
                                                             sparse("certificateFile", &console::Profile::certificateFile),
                                                             sparse("keyFile", &console::Profile::keyFile),
                                                             sparse("isReadOnly", &console::Profile::isReadOnly),
                                                             sparse("isWatched", &console::Profile::isWatched),
                                                             sparse("allowsPlainHttp", &console::Profile::allowsPlainHttp)};
template<>
inline constexpr auto members<console::ProfileFile> =
    MemberList{member("profiles", &console::ProfileFile::profiles), sparse("lastOpened", &console::ProfileFile::lastOpened)};

} // namespace mdash

namespace mdash::console {
namespace {

Result<ProfileFile> profilesIn(const QString &path)
{
    const auto rejected = [&path](const QString &reason) {
        return fail(ErrorCode::InvalidInput, ProfileStore::tr("%1 is not a valid profiles file: %2").arg(path, reason));
    };
    const auto text = TRY(readSmallFile(path));
    const auto document = JsonDocument::parse(text.toStdString());
    if (!document)
        return rejected(document.error().detail);
    ProfileFile content;
    DescribedReader reader(DescribedReader::Nul::Rejected);
    reader.read(document->root(), {}, content);
    if (!reader.problem().isEmpty())
        return rejected(reader.problem());
    for (Profile &profile : content.profiles) {
        const auto good = checked(profile);
        if (!good)
            return rejected(good.error().detail);
        profile = *good;
        if (profile.id.isEmpty()) // the file was written by hand
            profile.id = profile.name;
    }
    return content;
}

/// Removes the settings that are specific to one user's machine.
Profile portable(Profile profile)
{
    profile.id.clear();
    profile.keepsSecret = profile.isWatched = false;
    profile.allowsPlainHttp.reset();
    return profile;
}

QString newProfileId()
{
    return QUuid::createUuid().toString(QUuid::WithoutBraces);
}

} // namespace

ProfileStore::ProfileStore(QString folder, QObject *parent) : QObject(parent), m_folder(std::move(folder))
{
    if (const auto content = read())
        m_content = *content;
    else
        m_problem = content.error().detail;
}

QString ProfileStore::file() const
{
    return QDir(m_folder).filePath(u"profiles.json"_s);
}

QString ProfileStore::certificatesFile() const
{
    return QDir(m_folder).filePath(u"certificates.json"_s);
}

Result<ProfileFile> ProfileStore::read() const
{
    if (QFile::exists(file()))
        return profilesIn(file());
    ProfileFile content;
    for (const QUrl &node : TrustedCertificates(certificatesFile()).nodes()) {
        if (auto profile = checked(profileAt(node))) {
            profile->id = profile->name;
            content.profiles.push_back(*profile);
        }
    }
    return content;
}

Result<void> ProfileStore::change(const std::function<Result<void>(ProfileFile &)> &edit)
{
    auto content = TRY(read());
    TRY(edit(content));
    TRY(writeAtomically(file(), jsonOf(content) + '\n'));
    m_problem.clear();
    const bool isOther = content.profiles != m_content.profiles;
    m_content = content;
    if (isOther)
        Q_EMIT changed();
    return {};
}

std::optional<Profile> ProfileStore::withId(const QString &id) const
{
    const auto found = std::ranges::find(all(), id, &Profile::id);
    return found == all().end() ? std::nullopt : std::optional(*found);
}

Result<Profile> ProfileStore::named(const QString &name) const
{
    if (!m_problem.isEmpty())
        return fail(ErrorCode::InvalidInput, m_problem);
    QStringList known;
    for (const Profile &profile : all()) {
        if (profile.name == name)
            return profile;
        known.append(profile.name);
    }
    return fail(ErrorCode::NotFound, known.isEmpty()
                                         ? tr("The profile \"%1\" does not exist. There are no profiles yet.").arg(name)
                                         : tr("The profile \"%1\" does not exist. Expected one of %2.").arg(name, known.join(u", "_s)));
}

std::optional<Profile> ProfileStore::having(const QUrl &node) const
{
    std::optional<Profile> found;
    for (const Profile &profile : all()) {
        if (profile.addresses().contains(node) && (!found || profile.environment == Environment::Production))
            found = profile;
    }
    return found;
}

std::optional<Profile> ProfileStore::toOpenAtStart() const
{
    const auto last = withId(m_content.lastOpened);
    return last && last->environment != Environment::Production ? last : std::nullopt;
}

Result<Profile> ProfileStore::put(const Profile &profile)
{
    auto good = checked(profile);
    if (!good)
        return good;
    if (good->id.isEmpty())
        good->id = newProfileId();
    TRY(change([&good](ProfileFile &content) -> Result<void> {
        std::erase_if(content.profiles, [&good](const Profile &each) { return each.id == good->id; });
        if (std::ranges::count(content.profiles, good->name, &Profile::name) > 0)
            return fail(ErrorCode::Conflict, tr("A profile named \"%1\" already exists. Choose another name.").arg(good->name));
        content.profiles.insert(std::ranges::upper_bound(content.profiles, good->name, std::less<>(), &Profile::name), *good);
        return {};
    }));
    return good;
}

Result<void> ProfileStore::remove(const QString &id)
{
    return change([&id](ProfileFile &content) {
        std::erase_if(content.profiles, [&id](const Profile &each) { return each.id == id; });
        return Result<void>();
    });
}

Result<void> ProfileStore::recordOpened(const QString &id)
{
    return change([&id](ProfileFile &content) {
        content.lastOpened = id;
        return Result<void>();
    });
}

Result<ProfileStore::Imported> ProfileStore::importFrom(const QString &path)
{
    const auto foreign = TRY(profilesIn(path));
    Imported imported;
    TRY(change([&](ProfileFile &content) {
        for (const Profile &each : foreign.profiles) {
            const bool exists = std::ranges::count(content.profiles, each.name, &Profile::name) > 0;
            (exists ? imported.skipped : imported.added).append(each.name);
            if (!exists)
                content.profiles.emplace_back(portable(each)).id = newProfileId();
        }
        return Result<void>();
    }));
    return imported;
}

Result<void> ProfileStore::exportTo(const QString &path) const
{
    ProfileFile content;
    for (const Profile &profile : all())
        content.profiles.push_back(portable(profile));
    return writeAtomically(path, jsonOf(content) + '\n');
}

} // namespace mdash::console

#include "moc_profilestore.cpp"
