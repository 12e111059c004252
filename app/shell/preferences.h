#pragma once

#include "base/error.h"

#include <QKeySequence>
#include <QSettings>

#include <vector>

namespace mdash::console {

/// One thing that a person chooses for the whole program.
struct Preference
{
    struct Choice
    {
        QString value, title;
    };
    QString id; // look, density, font, language, zone or refresh
    QString title; // with its mnemonic
    QString usual;
    std::vector<Choice> choices;
};

/// What was chosen, and the keys of the window's commands; kept in `console.ini`. A value there that is no choice counts as the usual one.
class Preferences final : public QObject
{
    Q_OBJECT

public:
    explicit Preferences(QString folder);

    [[nodiscard]] static QString fileIn(const QString &folder) { return folder + QLatin1StringView("/console.ini"); }
    [[nodiscard]] const QString &folder() const { return m_folder; }
    [[nodiscard]] const std::vector<Preference> &all() const { return m_all; }
    [[nodiscard]] QString value(const QString &id) const { return m_values.value(id); }
    void choose(const QString &id, const QString &value);
    void chooseForThisRun(const QString &id, const QString &value);
    /// The choice that stands @p steps further, if there is one.
    void step(const QString &id, int steps);

    /// Of the WindowCommand @p command.
    [[nodiscard]] QKeySequence keys(const QString &command) const { return m_keys.value(command); }
    /// Empty: none. Fails if they do something else already, or are needed for typing.
    [[nodiscard]] Result<void> setKeys(const QString &command, const QKeySequence &keys);
    void resetKeys();

Q_SIGNALS:
    void changed(const QString &id);
    void keysChanged();
    /// The choice holds until the program ends.
    void notKept(const QString &sentence);

private:
    void readKeys();
    void write();

    QString m_folder;
    QSettings m_file;
    std::vector<Preference> m_all;
    QHash<QString, QString> m_values;
    QHash<QString, QKeySequence> m_keys;
};

} // namespace mdash::console
