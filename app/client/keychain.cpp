#include "client/keychain.h"

#include <qt6keychain/keychain.h>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

/// The job deletes itself when it finishes.
template<class Job>
Job *keychainJob(const QString &id)
{
    auto *job = new Job(u"metrics-dashboard-console"_s);
    job->setKey(id);
    job->setInsecureFallback(false);
    return job;
}

/// QtKeychain 0.13 reports a missing keychain as OtherError, so only EntryNotFound is harmless.
bool hasFailed(const QKeychain::Job &job)
{
    return job.error() != QKeychain::NoError && job.error() != QKeychain::EntryNotFound;
}

QString noKeychainMessage()
{
    return Keychain::tr(
        "The keychain is missing or locked, so the password is kept only until you quit the console. To get a keychain, install gnome-keyring or kwalletmanager.");
}

} // namespace

void Keychain::recordAvailability(const QString &id, bool isAvailable)
{
    m_isAvailable = isAvailable;
    Q_EMIT availabilityChecked();
    if (!isAvailable)
        Q_EMIT failed(id, noKeychainMessage());
}

void Keychain::check()
{
    read(u"no-profile"_s, this, [](const Secret &) {});
}

void Keychain::read(const QString &id, QObject *context, std::function<void(const Secret &)> done)
{
    if (m_known.contains(id)) {
        QMetaObject::invokeMethod(context, [done = std::move(done), secret = m_known.value(id)] { done(secret); }, Qt::QueuedConnection);
        return;
    }
    auto *job = keychainJob<QKeychain::ReadPasswordJob>(id);
    connect(job, &QKeychain::Job::finished, this, [this, job, id] { recordAvailability(id, !hasFailed(*job)); });
    connect(job, &QKeychain::Job::finished, context, [job, done = std::move(done)] { done(Secret(job->textData().toUtf8())); });
    job->start();
}

void Keychain::write(const QString &id, const Secret &secret)
{
    m_known.insert(id, secret);
    auto *job = keychainJob<QKeychain::WritePasswordJob>(id);
    job->setTextData(QString::fromUtf8(secret.reveal()));
    connect(job, &QKeychain::Job::finished, this, [this, job, id] { recordAvailability(id, !hasFailed(*job)); });
    job->start();
}

void Keychain::forget(const QString &id)
{
    m_known.insert(id, {});
    auto *job = keychainJob<QKeychain::DeletePasswordJob>(id);
    connect(job, &QKeychain::Job::finished, this, [this, job, id] {
        if (hasFailed(*job))
            Q_EMIT failed(
                id, tr("The keychain did not confirm that the password was removed. Check the keychain, and remove the password there."));
    });
    job->start();
}

} // namespace mdash::console

#include "moc_keychain.cpp"
