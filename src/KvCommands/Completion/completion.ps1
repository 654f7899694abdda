# Completes akka-kv in PowerShell. In $PROFILE: akka-kv completion powershell | Out-String | Invoke-Expression
Register-ArgumentCompleter -Native -CommandName 'akka-kv', 'akka-kv.exe' -ScriptBlock {
    param($typed, $command, $cursor)
    $before = @($command.CommandElements |
        Where-Object { $_.Extent.EndOffset -lt $cursor } |
        ForEach-Object { $_.Extent.Text })
    # Windows PowerShell does not escape the quotes in an argument.
    $given = @($before + "$typed" | ForEach-Object { ':' + $_.Replace('"', '') })

    # Without a suggestion, PowerShell offers files.
    & $command.GetCommandName() complete @given 2> $null |
        Select-Object -Skip 1 |
        Where-Object { $_.StartsWith("$typed") } |
        ForEach-Object { [System.Management.Automation.CompletionResult]::new($_) }
}
